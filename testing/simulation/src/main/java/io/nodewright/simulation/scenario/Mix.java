package io.nodewright.simulation.scenario;

import io.nodewright.simulation.random.SeededRandom;
import java.util.Arrays;

/// Of what kind the scenarios of a run of seeds are.
public enum Mix {
  /// Of all kinds: one in three interrupts nodes, one in six has policies, orders and gates.
  ALL("all"),
  /// Each interrupts nodes, beside workloads. The largest are of the medium size.
  INTERRUPTS("interrupts"),
  /// Each has policies, orders and gates.
  ROLLOUTS("rollouts"),
  /// Each interrupts more nodes than its budget allows at once, while others taint them.
  BUDGETS("budgets"),
  /// Each interrupts nodes under MaintenancePolicies, with a crash and two leaders.
  MAINTENANCE("maintenance"),
  /// Each has a sequence of edits, rollbacks, uninstalls and resets in a small cluster.
  CHANGES("changes"),
  /// Each has all of both, whatever its size.
  BOTH("both");

  private final String word;

  Mix(String word) {
    this.word = word;
  }

  /// Its name on the command line.
  public String word() {
    return word;
  }

  /// The mix of that name.
  ///
  /// @throws IllegalArgumentException when there is none
  public static Mix of(String word) {
    for (Mix each : values()) {
      if (each.word.equals(word)) {
        return each;
      }
    }
    throw new IllegalArgumentException(
        "--only: no kind \"%s\"; use one of %s"
            .formatted(word, Arrays.stream(values()).map(Mix::word).toList()));
  }

  /// Whether there is nothing that none of its scenarios has.
  public boolean hasEverything() {
    return this == ALL;
  }

  /// The scenario of a seed.
  public Scenario scenario(long seed) {
    return switch (this) {
      case ALL -> ScenarioGenerator.of(seed);
      case INTERRUPTS -> ScenarioGenerator.interrupting(seed, size(seed));
      case ROLLOUTS -> ScenarioGenerator.rollingOut(seed, size(seed));
      case BUDGETS -> ScenarioGenerator.underBudget(seed, size(seed));
      case MAINTENANCE ->
          MaintenanceGenerator.extend(ScenarioGenerator.interrupting(seed, size(seed)));
      case CHANGES -> ChangeGenerator.of(seed, size(seed));
      case BOTH -> ScenarioGenerator.withBoth(seed, size(seed));
    };
  }

  /// How much there is in the scenario of a seed; far cheaper than the scenario.
  public Size size(long seed) {
    Size size = Size.of(new SeededRandom(seed));
    if (this == CHANGES && size != Size.TINY) {
      return Size.SMALL;
    }
    return (this == INTERRUPTS || this == BUDGETS || this == MAINTENANCE) && size == Size.LARGE
        ? Size.MEDIUM
        : size;
  }
}
