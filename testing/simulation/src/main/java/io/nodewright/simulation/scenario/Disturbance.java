package io.nodewright.simulation.scenario;

import java.time.Duration;
import java.util.List;

/// One thing that disturbs a run.
public sealed interface Disturbance {

  /// Its number in its scenario.
  int id();

  /// When it is felt first, from the beginning of the run.
  Duration from();

  /// The lowest number above those of all given disturbances.
  static int nextId(List<Disturbance> taken) {
    return taken.stream().mapToInt(Disturbance::id).max().orElse(-1) + 1;
  }

  /// Somebody or something does something once.
  record Act(int id, Duration from, UserAction action) implements Disturbance {
    @Override
    public String toString() {
      return "#%d at %s: %s".formatted(id, Shown.span(from), action);
    }
  }

  /// Something goes wrong for a while.
  record FaultWindow(int id, Duration from, Duration to, Fault fault) implements Disturbance {
    @Override
    public String toString() {
      return "#%d from %s to %s: %s".formatted(id, Shown.span(from), Shown.span(to), fault);
    }
  }
}
