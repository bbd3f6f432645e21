package io.nodewright.agent;

import io.nodewright.agent.config.Mode;
import io.nodewright.agent.inspect.Inspection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The parsed command line.
public sealed interface Invocation {

  record Version() implements Invocation {}

  /// Validate a package without running it.
  ///
  /// @param path its config.json, or the directory that contains it
  /// @param strict whether warnings count as errors
  /// @param json whether to print the findings as JSON
  record Validate(String path, boolean strict, boolean json) implements Invocation {}

  /// An unrecognized mode. Not an error, because it may come from a newer operator.
  record UnknownMode(String word) implements Invocation {}

  record UsageError(String reason) implements Invocation {}

  /// Run one mode of a package.
  ///
  /// @param root the ROOT argument: the absolute path where the host's `/` is mounted
  /// @param copy the COPY argument: the absolute host path of the package directory
  /// @param data the DATA argument: the encoded interrupt, or empty for other modes
  /// @param shortForm whether ROOT was omitted
  record Run(Mode mode, String root, String copy, String data, boolean shortForm)
      implements Invocation {}

  /// Inspect the host without changing it.
  ///
  /// @param stages the stages whose steps to consider
  record Inspect(Inspection inspection, String root, String copy, List<Mode> stages)
      implements Invocation {
    public Inspect {
      stages = List.copyOf(stages);
    }
  }

  String USAGE =
      """
      usage: agent MODE [ROOT] COPY [DATA]
        agent MODE ROOT COPY               agent MODE COPY             (ROOT = /root)
        agent interrupt ROOT COPY DATA     agent interrupt COPY DATA   (ROOT = /root)
        agent preflight ROOT COPY [STAGES]
        agent needs-interrupt ROOT COPY
        agent recheck ROOT COPY [STAGES]
        agent --version
        agent validate PATH [--strict] [--json]""";

  /// Parses the arguments. Validates their count first, then the mode, then the paths.
  ///
  /// @param hostMount the default for the ROOT argument
  static Invocation parse(List<String> arguments, String hostMount) {
    if (!arguments.isEmpty() && arguments.getFirst().equals("--version")) {
      return arguments.size() == 1 ? new Version() : new UsageError("--version takes no arguments");
    }
    if (!arguments.isEmpty() && arguments.getFirst().equals("validate")) {
      return validate(arguments.subList(1, arguments.size()));
    }
    int count = arguments.size();
    if (count < 2 || count > 4) {
      return new UsageError("2, 3 or 4 arguments are needed, not " + count);
    }
    Optional<Inspection> inspection = Inspection.of(arguments.getFirst());
    if (inspection.isPresent()) {
      return inspect(inspection.get(), arguments.subList(1, count));
    }
    Optional<Mode> mode = Mode.of(arguments.getFirst());
    if (mode.isEmpty()) {
      return new UnknownMode(arguments.getFirst());
    }
    return checked(positioned(mode.get(), arguments, hostMount), count);
  }

  private static Invocation inspect(Inspection inspection, List<String> words) {
    if (words.size() < 2 || !words.get(0).startsWith("/") || !words.get(1).startsWith("/")) {
      return new UsageError(inspection.id() + " needs the absolute paths ROOT and COPY");
    }
    if (words.size() == 2) {
      return new Inspect(inspection, words.get(0), words.get(1), Inspection.DEFAULT_STAGES);
    }
    List<Mode> stages = new ArrayList<>();
    for (String word : words.get(2).split(",", -1)) {
      Optional<Mode> stage = Mode.of(word).filter(inspection.stages()::contains);
      if (stage.isEmpty()) {
        return new UsageError("%s does not take the stage \"%s\"".formatted(inspection.id(), word));
      }
      stages.add(stage.get());
    }
    return new Inspect(inspection, words.get(0), words.get(1), stages);
  }

  private static Invocation validate(List<String> words) {
    List<String> options = words.stream().filter(word -> word.startsWith("--")).toList();
    List<String> paths = words.stream().filter(word -> !word.startsWith("--")).toList();
    for (String option : options) {
      if (!option.equals("--strict") && !option.equals("--json")) {
        return new UsageError("validate has no option \"" + option + "\"");
      }
    }
    return paths.size() == 1 && !paths.getFirst().isEmpty()
        ? new Validate(paths.getFirst(), options.contains("--strict"), options.contains("--json"))
        : new UsageError("validate needs one PATH, not " + paths.size());
  }

  private static Run positioned(Mode mode, List<String> arguments, String hostMount) {
    String second = arguments.get(1);
    return switch (arguments.size()) {
      case 2 -> new Run(mode, hostMount, second, "", true);
      case 3 ->
          mode == Mode.INTERRUPT
              ? new Run(mode, hostMount, second, arguments.get(2), true)
              : new Run(mode, second, arguments.get(2), "", false);
      default -> new Run(mode, second, arguments.get(2), arguments.get(3), false);
    };
  }

  private static Invocation checked(Run run, int count) {
    if (!run.root().startsWith("/")) {
      return new UsageError("ROOT \"" + run.root() + "\" is not an absolute path");
    }
    if (!run.copy().startsWith("/")) {
      return new UsageError("COPY \"" + run.copy() + "\" is not an absolute path");
    }
    if (run.mode() == Mode.INTERRUPT && run.data().isEmpty()) {
      return new UsageError("interrupt needs DATA");
    }
    if (run.mode() != Mode.INTERRUPT && count == 4 && !run.data().isEmpty()) {
      return new UsageError("mode \"" + run.mode().id() + "\" takes no DATA");
    }
    return run;
  }
}
