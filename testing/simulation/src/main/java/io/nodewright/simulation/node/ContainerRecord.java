package io.nodewright.simulation.node;

import java.time.Instant;
import java.util.List;

/// The kubelet's view of one container.
///
/// @param before the previous run, if there was one; at most one element
record ContainerRecord(State state, List<State.Terminated> before, int restarts) {

  ContainerRecord {
    before = List.copyOf(before);
  }

  static ContainerRecord waiting(String reason) {
    return new ContainerRecord(new State.Waiting(reason, ""), List.of(), 0);
  }

  ContainerRecord waits(String reason, String message) {
    return new ContainerRecord(new State.Waiting(reason, message), lastRun(), restarts);
  }

  /// Starts the container. Every run after the first counts as a restart.
  ContainerRecord runs(Instant now) {
    List<State.Terminated> last = lastRun();
    return new ContainerRecord(
        new State.Running(now), last, last.isEmpty() ? restarts : restarts + 1);
  }

  ContainerRecord ends(int code, String reason, Instant now) {
    return ends(code, reason, "", now);
  }

  ContainerRecord ends(int code, String reason, String message, Instant now) {
    Instant started = state instanceof State.Running(Instant since) ? since : now;
    return new ContainerRecord(
        new State.Terminated(code, reason, message, started, now), before, restarts);
  }

  boolean succeeded() {
    return state instanceof State.Terminated ended && ended.code == 0;
  }

  boolean failed() {
    return state instanceof State.Terminated ended && ended.code != 0;
  }

  boolean everRan() {
    return !(state instanceof State.Waiting) || !before.isEmpty();
  }

  private List<State.Terminated> lastRun() {
    return state instanceof State.Terminated ended ? List.of(ended) : before;
  }

  sealed interface State {
    /// The container has not started yet, or is waiting to restart.
    record Waiting(String reason, String message) implements State {}

    record Running(Instant since) implements State {}

    record Terminated(int code, String reason, String message, Instant since, Instant at)
        implements State {}
  }
}
