package io.nodewright.cli.sequence;

import java.util.List;

/// A rollout and the actions that a user takes during it.
///
/// @param interrupt the package's own interrupt
/// @param budgeted whether the NodeWright has a budget of its own, besides the MaintenancePolicy
public record Sequence(
    long seed, int nodes, Interrupt interrupt, boolean budgeted, Spec initial, List<Step> steps) {

  record Step(Moment moment, UserAction action) {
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

  /// One node always has to wait, so that every change has a middle.
  int maxUnavailable() {
    return nodes - 1;
  }
}
