package io.nodewright.e2e;

import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;

/// Runs each phase of the test and prints how long it took.
record PhaseTimer(PrintStream out) {
  /// The body of a phase. Returns a one-line summary, which may be empty.
  @FunctionalInterface
  interface Phase {
    String run() throws Exception;
  }

  void run(String name, Phase work) throws Exception {
    Instant start = Instant.now();
    String seen = work.run();
    Duration took = Duration.between(start, Instant.now());
    out.printf("%-28s %6.1f s  %s%n", name, took.toMillis() / 1000.0, seen);
    out.flush();
  }
}
