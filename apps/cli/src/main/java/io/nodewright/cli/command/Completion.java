package io.nodewright.cli.command;

import io.nodewright.cli.cluster.KubeconfigOverrides;
import io.nodewright.cli.cluster.NodeClient;
import io.nodewright.cli.cluster.NodeWrightClient;
import io.nodewright.cli.console.Console;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.status.Status;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/// Answers a shell's completion request in kubectl's protocol: one candidate per line, then `:4` to
/// disable file name completion or `:0` to allow it. The words are not parsed by picocli, which
/// would reject a partly typed flag.
final class Completion {

  /// The hidden first argument that marks a completion request.
  static final String COMMAND = "__complete";

  /// The commands that take paths as arguments.
  private static final Set<String> AUTHORING =
      Set.of("package validate", "package run", "package build", "package push", "package diff");

  private final Console console;
  private final ClusterNameLookup live;
  private final CommandLine root;
  private final List<String> completeWords;
  private final String partialWord;

  /// @param words the command line so far; the last word may be partial or empty
  Completion(Session session, String name, List<String> words) {
    this.console = session.console();
    List<String> apart = new ArrayList<>(words.isEmpty() ? List.of("") : words);
    String half = apart.removeLast();
    int equals = half.startsWith("-") ? half.indexOf('=') : -1;
    if (equals > 0) { // For --flag=value, shells complete only the value.
      apart.add(half.substring(0, equals));
      half = half.substring(equals + 1);
    }
    this.completeWords = List.copyOf(apart);
    this.partialWord = half;
    // For speed, build only the subcommand that the first complete word names.
    this.root =
        CommandTree.of(
            session, name, completeWords.isEmpty() ? List.of() : completeWords.subList(0, 1));
    this.live = new ClusterNameLookup(session);
  }

  /// Prints the candidates, then the `:0` or `:4` line.
  void print() {
    for (String candidate : new TreeSet<>(candidates())) {
      if (candidate.startsWith(partialWord)) {
        console.result(candidate);
      }
    }
    console.result(files() ? ":0" : ":4");
  }

  /// Whether the shell should also complete file names.
  private boolean files() {
    return AUTHORING.contains(PartialCommandLine.read(root, completeWords).path())
        && !partialWord.startsWith("-");
  }

  private Collection<String> candidates() {
    PartialCommandLine typed = PartialCommandLine.read(root, completeWords);
    live.useOverrides(typed.target());
    if (!typed.flag().isEmpty()) {
      return values(typed.flag(), typed);
    }
    if (partialWord.startsWith("-")) {
      List<String> flags = new ArrayList<>();
      for (OptionSpec option : typed.command().getCommandSpec().options()) {
        if (!option.hidden()) {
          flags.add(option.longestName());
        }
      }
      return flags;
    }
    List<String> found = new ArrayList<>();
    typed
        .command()
        .getSubcommands()
        .forEach(
            (name, sub) -> {
              if (!sub.getCommandSpec().usageMessage().hidden()) {
                found.add(name);
              }
            });
    found.addAll(arguments(typed));
    return found;
  }

  private List<String> arguments(PartialCommandLine typed) {
    int position = typed.positions().size();
    return switch (typed.path()) {
      case "pause",
          "resume",
          "disable",
          "enable",
          "lifecycle pause",
          "lifecycle resume",
          "lifecycle disable",
          "lifecycle enable",
          "reset",
          "wait",
          "verify",
          "rollout status",
          "rollout history",
          "rollout undo",
          "rollout approve",
          "deployment-policy reset",
          "dp reset" ->
          position == 0 ? nodeWrights() : List.of();
      case "explain", "events", "history" -> {
        List<String> both = new ArrayList<>(position == 0 ? nodeWrights() : List.of());
        both.addAll(position == 0 ? nodes() : List.of());
        yield both;
      }
      case "node status", "node reset", "node ignore", "node unignore" -> nodes();
      case "package status", "package rerun", "package logs" ->
          position == 0 ? packages(typed.nodeWright()) : List.of();
      case "update-state" ->
          switch (position) {
            case 0 -> nodeWrights();
            case 1 -> packages(typed.positions().getFirst());
            case 3 -> StageArguments.stages();
            case 4 -> Arrays.stream(StageState.values()).map(StageState::word).toList();
            default -> List.of();
          };
      case "completion" -> List.of("bash", "zsh", "fish");
      default -> List.of();
    };
  }

  private List<String> values(String flag, PartialCommandLine typed) {
    return switch (flag) {
      case "--nodewright", "--skyhook" -> nodeWrights();
      case "--node" -> nodes();
      case "--package" -> packages(typed.positions().isEmpty() ? "" : typed.positions().getFirst());
      case "--stage" -> StageArguments.stages();
      case "--failed" -> List.of("first", "last");
      case "--for" -> Arrays.stream(Status.values()).map(Status::word).toList();
      case "-o", "--output" -> List.of("table", "json", "yaml", "wide", "name");
      default -> List.of();
    };
  }

  private List<String> nodeWrights() {
    return live.names((api, each) -> new NodeWrightClient(api).names(each));
  }

  private List<String> nodes() {
    return live.names((api, each) -> new NodeClient(api).names(each));
  }

  private List<String> packages(String nodeWright) {
    return nodeWright.isEmpty()
        ? List.of()
        : live.names((api, each) -> new NodeWrightClient(api).packages(nodeWright, each));
  }

  /// A partly typed command line.
  ///
  /// @param command the innermost command named so far
  /// @param path that command's full name, such as `node status`
  /// @param positions the positional arguments
  /// @param values the flag values, by flag name
  /// @param flag the flag whose value comes next; empty if none
  private record PartialCommandLine(
      CommandLine command,
      String path,
      List<String> positions,
      Map<String, String> values,
      String flag) {

    static PartialCommandLine read(CommandLine root, List<String> words) {
      CommandLine at = root;
      List<String> path = new ArrayList<>();
      List<String> positions = new ArrayList<>();
      Map<String, String> values = new TreeMap<>();
      String flag = "";
      for (String word : words) {
        String[] parts = word.split("=", 2);
        if (!flag.isEmpty()) {
          values.put(flag.equals("-s") ? "--server" : flag, word);
          flag = "";
        } else if (word.startsWith("-") && parts.length == 2) {
          values.put(parts[0], parts[1]);
        } else if (word.startsWith("-")) {
          OptionSpec option = at.getCommandSpec().findOption(word);
          flag = option != null && option.arity().max() > 0 ? word : "";
        } else if (positions.isEmpty() && at.getSubcommands().containsKey(word)) {
          at = at.getSubcommands().get(word);
          path.add(word);
        } else {
          positions.add(word);
        }
      }
      return new PartialCommandLine(at, String.join(" ", path), positions, values, flag);
    }

    String nodeWright() {
      return values.getOrDefault("--nodewright", values.getOrDefault("--skyhook", ""));
    }

    KubeconfigOverrides target() {
      return new KubeconfigOverrides(values, List.of());
    }
  }
}
