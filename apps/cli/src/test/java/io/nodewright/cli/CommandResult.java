package io.nodewright.cli;

import io.nodewright.cli.command.CommandRunner;
import io.nodewright.cli.command.Session;
import io.nodewright.cli.console.Console;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/// The exit code, stdout and stderr of one command line.
record CommandResult(int code, String out, String err) {

  /// Runs a command line in this process, with an empty stdin.
  static CommandResult of(Map<String, String> environment, String... words) {
    return withStdin("", environment, words);
  }

  /// Runs a command line in this process, with `answers` as stdin.
  static CommandResult withStdin(String answers, Map<String, String> environment, String... words) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Console console =
        new Console(
            new PrintStream(out, false, StandardCharsets.UTF_8),
            new PrintStream(err, false, StandardCharsets.UTF_8),
            new BufferedReader(new StringReader(answers)));
    int code;
    try (Session session = new Session(console, environment)) {
      code = new CommandRunner(session, "kubectl nodewright").run(List.of(words));
      console.flush();
    }
    return new CommandResult(
        code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }
}
