package io.nodewright.simulation.fault;

import java.time.Duration;

/// The outcome of one run of an init container.
public sealed interface StepOutcome {

  /// The default: exits with 0 after half a second.
  StepOutcome SUCCEEDS = new Exits(Duration.ofMillis(500), 0);

  /// The container exits with `code` after running for `takes`. Code 137 means that it was killed.
  record Exits(Duration takes, int code) implements StepOutcome {}

  /// The container is OOM-killed after running for `takes`.
  record OutOfMemory(Duration takes) implements StepOutcome {}

  /// The container never exits by itself.
  record Hangs() implements StepOutcome {}

  /// The container finishes its work on the host, but is killed before it can exit with 0.
  record KilledAfterWork(Duration takes) implements StepOutcome {}
}
