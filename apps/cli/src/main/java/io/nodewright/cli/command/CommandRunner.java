package io.nodewright.cli.command;

import io.nodewright.cli.authoring.AuthoringContext;
import io.nodewright.cli.console.Console;
import io.nodewright.cli.console.ExitException;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.console.OutputFormat;
import io.nodewright.cli.console.UsageFailure;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/// Runs one command line, and converts any exception to an error message and an exit code instead
/// of a stack trace.
public final class CommandRunner {

  private final Session session;
  private final Console console;
  private final String name;

  /// @param name the program name to show in help
  public CommandRunner(Session session, String name) {
    this.session = session;
    this.console = session.console();
    this.name = name;
  }

  /// Runs the command line and returns its exit code.
  public int run(List<String> arguments) {
    if (!arguments.isEmpty() && arguments.getFirst().equals(Completion.COMMAND)) {
      new Completion(session, name, arguments.subList(1, arguments.size())).print();
      console.flush();
      return 0;
    }
    CommandLine root = CommandTree.of(session, name, arguments);
    root.setExecutionStrategy(this::execute);
    root.setParameterExceptionHandler((e, _) -> invalidArguments(e));
    root.setExecutionExceptionHandler((e, command, _) -> failed(e, command));
    configure(root);
    root.setExpandAtFiles(false);
    root.setOverwrittenOptionsAllowed(true); // the last value wins, as in kubectl
    try {
      int code = root.execute(arguments.toArray(String[]::new));
      return session.incomplete() ? 1 : code;
    } catch (VirtualMachineError | LinkageError e) {
      return failed(e, root);
    } finally {
      console.flush();
    }
  }

  private static void configure(CommandLine command) {
    command.setColorScheme(new CommandLine.Help.ColorScheme.Builder(Ansi.OFF).build());
    command.setUsageHelpAutoWidth(false);
    command.setUsageHelpWidth(100);
    command.setUsageHelpLongOptionsMaxWidth(40);
    command.setAbbreviatedOptionsAllowed(false);
    command.setOptionsCaseInsensitive(false);
    command.setPosixClusteredShortOptionsAllowed(true);
    command.setAllowSubcommandsAsOptionParameters(true); // a namespace may be called "node"
    command.getSubcommands().values().forEach(CommandRunner::configure);
  }

  private int execute(ParseResult parsed) {
    ParseResult last = parsed;
    while (last.hasSubcommand()) {
      last = last.subcommand();
    }
    if (last.isUsageHelpRequested()) {
      console.text(last.commandSpec().commandLine().getUsageMessage());
      return 0;
    }
    try {
      session.applyGlobalFlags();
      if (session.format() == OutputFormat.NAME
          && !(last.commandSpec().userObject() instanceof SupportsNameOutput)) {
        throw new Failure("-o name is supported by node list, node status and package status");
      }
    } catch (Failure e) {
      console.error(e.line());
      return 1;
    }
    return new CommandLine.RunLast().execute(parsed);
  }

  private int invalidArguments(ParameterException e) {
    return usage(text(e), e.getCommandLine());
  }

  private static String text(ParameterException e) {
    if (e instanceof UnmatchedArgumentException unmatched && !unmatched.getUnmatched().isEmpty()) {
      String first = unmatched.getUnmatched().getFirst();
      String kind = first.startsWith("-") ? "unknown flag: " : "unknown command ";
      String shown = first.startsWith("-") ? first : "\"" + first + "\"";
      List<String> close =
          first.equals("status")
              ? List.of("rollout status")
              : unmatched.getSuggestions().stream()
                  .filter(each -> each.charAt(0) == first.charAt(0))
                  .toList();
      return kind + shown + (close.isEmpty() ? "" : "; did you mean " + close.getFirst() + "?");
    }
    return String.valueOf(e.getMessage()).replace('\n', ' ');
  }

  private int usage(String error, CommandLine command) {
    console.error(error);
    console.info("Usage: " + command.getHelp().synopsis(0).strip());
    return 1;
  }

  private int failed(Throwable e, CommandLine command) {
    return switch (e) {
      case ExitException exit -> exit.code();
      case UsageFailure usage -> usage(usage.line(), command);
      case Failure failure -> {
        console.error(failure.line());
        yield 1;
      }
      case UncheckedIOException io ->
          failed(AuthoringContext.failure(Objects.requireNonNull(io.getCause())), command);
      case InvalidPathException path ->
          failed(new Failure(path.getInput() + ": invalid file name; use a UTF-8 locale"), command);
      case OutOfMemoryError _ ->
          failed(
              new Failure("out of memory; raise the limit with NODEWRIGHT_JAVA_OPTIONS=-Xmx1g"),
              command);
      default -> {
        console.error("internal error, please report it: " + e);
        if (console.verbose()) {
          for (StackTraceElement at : e.getStackTrace()) {
            console.detail("  at " + at);
          }
        }
        yield 1;
      }
    };
  }
}
