package io.nodewright.simulation.scenario;

import io.nodewright.simulation.random.SeededRandom;
import java.time.Duration;
import java.util.Arrays;

/// The kinds of scenario that `--only` selects.
public enum ScenarioKind {
  /// The default: a mixture of all kinds except [#MAINTENANCE].
  ALL("all"),
  /// Packages with interrupts, and workloads to drain. Scenarios are at most [ScenarioSize#MEDIUM].
  INTERRUPTS("interrupts"),
  /// DeploymentPolicies, priorities and the runtime-required taint.
  ROLLOUTS("rollouts"),
  /// More nodes to interrupt than the budget allows at once, while another controller taints them.
  BUDGETS("budgets"),
  /// Interrupts under MaintenancePolicies, with an operator crash and two overlapping leaders.
  MAINTENANCE("maintenance"),
  /// A sequence of edits, downgrades, uninstalls and resets in a small cluster.
  CHANGES("changes"),

  /// Changes that fail, with `pauseAt`, `onFailure` and `rollout undo`, in a small cluster.
  ROLLBACKS("rollbacks"),
  /// Preflights, optional interrupts and rechecks, added to a small scenario of another kind.
  INSPECTIONS("inspections"),
  /// `Rolling`, `LeastDisruptive` and `groupBy`, added to a small scenario of another kind.
  SCHEDULING("scheduling"),
  /// A shared interrupt that one package's config breaks, and a remedy, in a small cluster.
  REMEDIES("remedies"),
  /// A change that harms every host, with `pauseAt` or `onFailure`, and node auto-repair.
  HARM("harm"),
  /// A mutating webhook, a Job cleaner, full nodes and a load balancer.
  CONTROLLERS("controllers"),
  /// Foreign uncordons, slow evictions, pods that return, and `taintPendingNodes`.
  DRAINS("drains"),
  /// [#INTERRUPTS] and [#ROLLOUTS] combined, at any size.
  BOTH("both");

  private final String cliName;

  ScenarioKind(String cliName) {
    this.cliName = cliName;
  }

  public String cliName() {
    return cliName;
  }

  /// Parses a command-line name.
  ///
  /// @throws IllegalArgumentException if it is unknown
  public static ScenarioKind of(String word) {
    for (ScenarioKind each : values()) {
      if (each.cliName.equals(word)) {
        return each;
      }
    }
    throw new IllegalArgumentException(
        "--only: no kind \"%s\"; use one of %s"
            .formatted(word, Arrays.stream(values()).map(ScenarioKind::cliName).toList()));
  }

  /// Whether a long run of this kind is expected to exercise every fault and invariant.
  public boolean hasEverything() {
    return this == ALL;
  }

  public Scenario scenario(long seed) {
    Scenario scenario = ReorderingGenerator.extend(base(seed));
    return new SeededRandom(seed).roll(3, "skewed clocks") == 0
        ? scenario.withFault(new Fault.SkewedClocks(Duration.ofMinutes(5)))
        : scenario;
  }

  private Scenario base(long seed) {
    return switch (this) {
      case ALL -> ScenarioGenerator.of(seed);
      case INTERRUPTS -> ScenarioGenerator.interrupting(seed, size(seed));
      case ROLLOUTS -> ScenarioGenerator.rollingOut(seed, size(seed));
      case BUDGETS -> ScenarioGenerator.underBudget(seed, size(seed));
      case MAINTENANCE ->
          MaintenanceGenerator.extend(ScenarioGenerator.interrupting(seed, size(seed)));
      case CHANGES -> ChangeScenarioGenerator.of(seed, size(seed));
      case ROLLBACKS -> RollbackGenerator.of(seed, size(seed));
      case INSPECTIONS -> InspectionGenerator.of(seed, size(seed));
      case SCHEDULING -> SchedulingGenerator.of(seed, size(seed));
      case REMEDIES -> SharedInterruptGenerator.of(seed, size(seed));
      case HARM -> HarmGenerator.of(seed);
      case CONTROLLERS -> OtherControllersGenerator.of(seed, size(seed));
      case DRAINS -> DrainGenerator.of(seed, size(seed));
      case BOTH -> ScenarioGenerator.withBoth(seed, size(seed));
    };
  }

  /// The size of a seed's scenario, which is much cheaper to compute than the scenario itself.
  public ScenarioSize size(long seed) {
    ScenarioSize size = ScenarioSize.of(new SeededRandom(seed));
    if ((this == CHANGES
            || this == ROLLBACKS
            || this == INSPECTIONS
            || this == SCHEDULING
            || this == REMEDIES
            || this == HARM
            || this == CONTROLLERS
            || this == DRAINS)
        && size != ScenarioSize.TINY) {
      return ScenarioSize.SMALL;
    }
    return (this == INTERRUPTS || this == BUDGETS || this == MAINTENANCE)
            && size == ScenarioSize.LARGE
        ? ScenarioSize.MEDIUM
        : size;
  }
}
