package io.nodewright.images;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/// `nodewright images`: builds and pushes images without a container engine.
@Command(
    name = "images",
    description = "Build or push the operator and agent images.",
    mixinStandardHelpOptions = true)
public final class ImagesMain {
  private ImagesMain() {}

  static CommandLine commands() {
    CommandLine line = new CommandLine(new ImagesMain());
    return line.addSubcommand(new BuildCommand())
        .addSubcommand(new PushCommand())
        .setExecutionExceptionHandler(
            (problem, failed, _) -> {
              failed
                  .getErr()
                  .println("images " + failed.getCommandName() + ": " + problem.getMessage());
              return 1;
            });
  }

  /// Runs a subcommand, by default `build`, and exits with its exit code.
  public static void main(String[] arguments) {
    System.exit(run(arguments));
  }

  /// Like [#main], but returns the exit code instead of exiting.
  public static int run(String... arguments) {
    boolean named = arguments.length > 0 && !arguments[0].startsWith("--");
    boolean help = arguments.length > 0 && arguments[0].equals("--help");
    String[] words = arguments;
    if (!named && !help) {
      words = new String[arguments.length + 1];
      words[0] = "build";
      System.arraycopy(arguments, 0, words, 1, arguments.length);
    }
    return commands().execute(words);
  }
}
