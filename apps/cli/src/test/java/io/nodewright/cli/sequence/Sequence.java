package io.nodewright.cli.sequence;

import java.util.List;

/// A rollout and the actions that a user takes during it.
///
/// @param interrupt the interrupt that the package itself declares
/// @param budgeted whether the NodeWright has an `interruptionBudget`, besides the
///   MaintenancePolicy
public record Sequence(
    long seed,
    int nodes,
    Interrupt interrupt,
    boolean budgeted,
    TestPackageSpec initial,
    List<ScheduledAction> steps) {

  record ScheduledAction(Milestone moment, UserAction action) {
    @Override
    public String toString() {
      return moment + ": " + action;
    }
  }

  public Sequence {
    steps = List.copyOf(steps);
  }

  /// The same seed always gives the same sequence.
  public static Sequence of(long seed) {
    return new SequenceGenerator(seed).generate();
  }

  /// The name of its NodeWright, MaintenancePolicy and node pool.
  String name() {
    return "seed-" + seed;
  }

  /// One less than the node count, so that no rollout can update all nodes at once.
  int maxUnavailable() {
    return nodes - 1;
  }
}
