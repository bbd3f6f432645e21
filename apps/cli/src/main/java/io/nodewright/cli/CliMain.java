package io.nodewright.cli;

import io.nodewright.cli.command.CommandRunner;
import io.nodewright.cli.command.Session;
import io.nodewright.cli.command.VersionFastPath;
import io.nodewright.cli.console.Console;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// The entry point of `kubectl-nodewright`.
public final class CliMain {

  /// The system property in which the launcher passes the name that it was invoked under.
  private static final String PROGRAM_PROPERTY = "nodewright.program";

  private static final String PLUGIN = "kubectl-nodewright";
  private static final String LEGACY = "kubectl-skyhook";

  private static final int BUFFER = 1 << 16;

  private CliMain() {}

  /// Runs one command and exits with its exit code.
  public static void main(String[] arguments) {
    // Suppresses SLF4J's warning on stderr that no logging provider was found.
    System.setProperty("slf4j.internal.verbosity", "ERROR");
    Console console =
        new Console(
            stream(FileDescriptor.out),
            stream(FileDescriptor.err),
            new BufferedReader(
                new InputStreamReader(
                    new FileInputStream(FileDescriptor.in), StandardCharsets.UTF_8)));
    String invokedAs = System.getProperty(PROGRAM_PROPERTY, PLUGIN);
    if (invokedAs.equals(LEGACY)) {
      console.info("kubectl skyhook is deprecated, use kubectl nodewright instead");
    }
    List<String> args = List.of(arguments);
    if (VersionFastPath.matches(args)) {
      console.result(VersionFastPath.line());
      console.flush();
      System.exit(0);
    }

    int code;
    try (Session session = new Session(console, System.getenv())) {
      code = new CommandRunner(session, displayName(invokedAs)).run(args);
      console.flush();
    }
    System.exit(code); // do not wait for background threads, such as watches
  }

  /// The program name to show in help.
  private static String displayName(String invokedAs) {
    return invokedAs.equals(PLUGIN) || invokedAs.equals(LEGACY) ? "kubectl nodewright" : invokedAs;
  }

  private static PrintStream stream(FileDescriptor descriptor) {
    return new PrintStream(
        new java.io.BufferedOutputStream(new FileOutputStream(descriptor), BUFFER),
        false,
        StandardCharsets.UTF_8);
  }
}
