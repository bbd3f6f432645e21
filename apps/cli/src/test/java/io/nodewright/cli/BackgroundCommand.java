package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.cli.command.CommandRunner;
import io.nodewright.cli.command.Session;
import io.nodewright.cli.console.Console;
import io.nodewright.sandbox.process.Await;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// A command line that runs on its own thread until it ends or is closed.
final class BackgroundCommand implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final Thread thread;
  private volatile int code = -1;

  BackgroundCommand(Map<String, String> environment, String line) {
    Console console =
        new Console(
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8),
            new BufferedReader(Reader.nullReader()));
    thread =
        Thread.startVirtualThread(
            () -> {
              try (Session session = new Session(console, environment)) {
                code =
                    new CommandRunner(session, "kubectl nodewright")
                        .run(List.of(line.split(" ", -1)));
              }
            });
  }

  /// Waits for `text` on stdout or stderr.
  void awaitText(String text) {
    Await.until("it prints " + text, TIMEOUT, () -> !thread.isAlive() || output().contains(text));
    assertTrue(output().contains(text), this::output);
  }

  CommandResult awaitExit() {
    Await.until("the command ends", TIMEOUT, () -> !thread.isAlive());
    return new CommandResult(
        code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }

  private String output() {
    return out.toString(StandardCharsets.UTF_8) + err.toString(StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
