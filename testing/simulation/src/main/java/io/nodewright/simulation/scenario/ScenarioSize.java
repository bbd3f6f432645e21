package io.nodewright.simulation.scenario;

import io.nodewright.simulation.random.SeededRandom;
import java.time.Duration;
import java.util.List;

/// How large a scenario is. Most have enough nodes and NodeWrights for budgets and order to matter.
public enum ScenarioSize {
  /// One or two nodes and one NodeWright, so that all faults hit the same objects.
  TINY,
  /// Three to five nodes and up to three NodeWrights.
  SMALL,
  /// Six to twelve nodes and up to three NodeWrights.
  MEDIUM,
  /// Up to fifty nodes, and up to three NodeWrights with up to four packages each.
  LARGE;

  private static final int LARGE_IN = 2_000;
  private static final int MEDIUM_IN = 10;
  private static final int TINY_IN = 6;

  static ScenarioSize of(SeededRandom random) {
    if (random.roll(LARGE_IN, "large") == 0) {
      return LARGE;
    }
    if (random.roll(MEDIUM_IN, "medium") == 0) {
      return MEDIUM;
    }
    return random.roll(TINY_IN, "tiny") == 0 ? TINY : SMALL;
  }

  int nodes(SeededRandom random) {
    return random.pick(
        switch (this) {
          case TINY -> List.of(1, 1, 2);
          case SMALL -> List.of(3, 3, 3, 4, 5);
          case MEDIUM -> List.of(6, 6, 8, 12);
          case LARGE -> List.of(16, 20, 30, 50);
        },
        "nodes");
  }

  int nodeWrights(SeededRandom random) {
    return random.pick(
        switch (this) {
          case TINY -> List.of(1);
          case SMALL, MEDIUM -> List.of(1, 1, 2, 2, 2, 2, 2, 3);
          case LARGE -> List.of(1, 2, 3);
        },
        "n");
  }

  int packages(SeededRandom random, int nodeWright) {
    return random.pick(
        switch (this) {
          case TINY -> List.of(1, 2, 3, 4);
          case SMALL, MEDIUM -> List.of(1, 1, 1, 2);
          case LARGE -> List.of(2, 3, 4);
        },
        "packages",
        nodeWright);
  }

  /// How long the disturbances last.
  Duration faultsEnd(SeededRandom random) {
    return switch (this) {
      case TINY -> random.between(Duration.ofSeconds(20), Duration.ofMinutes(2), "calm");
      case SMALL -> random.between(Duration.ofMinutes(1), Duration.ofMinutes(3), "calm");
      case MEDIUM, LARGE -> random.between(Duration.ofMinutes(2), Duration.ofMinutes(6), "calm");
    };
  }

  int actions(SeededRandom random) {
    int bound =
        switch (this) {
          case TINY -> 4;
          case SMALL -> 6;
          case MEDIUM -> 9;
          case LARGE -> 24;
        };
    return random.roll(8, "calm run") == 0 ? 0 : random.roll(bound, "deeds");
  }

  int faults(SeededRandom random) {
    int bound =
        switch (this) {
          case TINY -> 3;
          case SMALL -> 4;
          case MEDIUM, LARGE -> 6;
        };
    return random.roll(5, "fair weather") == 0 ? 0 : random.roll(bound, "troubles");
  }
}
