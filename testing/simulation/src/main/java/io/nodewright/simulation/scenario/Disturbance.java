package io.nodewright.simulation.scenario;

import java.time.Duration;
import java.util.List;

/// A user action or a period of faults in a scenario.
public sealed interface Disturbance {

  /// Identifies the disturbance within its scenario. The `--without` option takes these ids.
  int id();

  /// When it starts, relative to the start of the run.
  Duration from();

  /// An id higher than those of all given disturbances.
  static int nextId(List<Disturbance> taken) {
    return taken.stream().mapToInt(Disturbance::id).max().orElse(-1) + 1;
  }

  record TimedAction(int id, Duration from, UserAction action) implements Disturbance {
    @Override
    public String toString() {
      return "#%d at %s: %s".formatted(id, DurationFormat.span(from), action);
    }
  }

  record FaultWindow(int id, Duration from, Duration to, Fault fault) implements Disturbance {

    /// Whether the fault is active at this time after the start.
    public boolean covers(Duration time) {
      return time.compareTo(from) >= 0 && time.compareTo(to) < 0;
    }

    @Override
    public String toString() {
      return "#%d from %s to %s: %s"
          .formatted(id, DurationFormat.span(from), DurationFormat.span(to), fault);
    }
  }
}
