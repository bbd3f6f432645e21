package io.nodewright.cli;

import io.nodewright.cli.command.CommandRunner;
import io.nodewright.cli.command.Session;
import io.nodewright.cli.console.Console;
import java.io.BufferedReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// A training run for the JVM's AOT cache, started by `tools/dist.sh`. Runs several command lines,
/// separated by `;` arguments, in one process, so that the cache covers all their classes.
public final class StartTraining {

  private static final String END = ";";
  private static final int ROUNDS = 2;

  private StartTraining() {}

  /// Runs each command line twice and discards its stdout.
  public static void main(String[] arguments) {
    System.setProperty("slf4j.internal.verbosity", "ERROR");
    List<List<String>> lines = new ArrayList<>(List.of(new ArrayList<>()));
    for (String argument : arguments) {
      if (argument.equals(END)) {
        lines.add(new ArrayList<>());
      } else {
        lines.getLast().add(argument);
      }
    }
    for (int round = 0; round < ROUNDS; round++) {
      lines.forEach(StartTraining::run);
    }
    System.exit(0);
  }

  private static void run(List<String> line) {
    Console silent = new Console(nullStream(), System.err, new BufferedReader(Reader.nullReader()));
    try (Session session = new Session(silent, System.getenv())) {
      int code = new CommandRunner(session, "kubectl nodewright").run(line);
      if (code != 0) { // Not fatal: the AOT cache only covers fewer classes.
        System.err.println("training: " + line + " ends with " + code);
      }
    }
  }

  private static PrintStream nullStream() {
    return new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
  }
}
