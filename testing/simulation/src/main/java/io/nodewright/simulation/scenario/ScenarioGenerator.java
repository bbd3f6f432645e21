package io.nodewright.simulation.scenario;

import io.nodewright.simulation.random.SeededRandom;
import io.nodewright.simulation.scenario.Scenario.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Generates a scenario from a seed. Most are small ([ScenarioSize]), because small ones find most
/// bugs and are cheap to run. Most have several disturbances at once, and some have none.
public final class ScenarioGenerator {

  /// One in this many scenarios gets a combination of faults from [RaceGenerator].
  private static final int WITH_RACE = 4;

  /// One in this many scenarios, except large ones, has interrupts and workloads. They use a
  /// separate random source, so adding them does not change the rest of the scenario.
  private static final int INTERRUPTING = 5;

  /// One in this many scenarios is extended by [RolloutGenerator], also from a separate random
  /// source.
  private static final int ROLLING_OUT = 12;

  /// One in this many scenarios with interrupts has a tight budget and taints from another
  /// controller.
  private static final int UNDER_BUDGET = 6;

  /// One in this many small scenarios is of the kind [ScenarioKind#CHANGES].
  private static final int MOSTLY_CHANGES = 12;

  /// One in this many of the other small scenarios is of the kind [ScenarioKind#ROLLBACKS].
  private static final int ROLLBACKS = 20;

  /// One in this many of the remaining small scenarios is of the kind [ScenarioKind#INSPECTIONS].
  private static final int INSPECTIONS = 16;

  /// The same for [ScenarioKind#SCHEDULING].
  private static final int SCHEDULING = 16;

  /// The same for [ScenarioKind#REMEDIES].
  private static final int REMEDIES = 24;

  /// The same for [ScenarioKind#HARM].
  private static final int HARM = 16;

  /// The same for [ScenarioKind#CONTROLLERS].
  private static final int CONTROLLERS = 20;

  /// One in this many scenarios of the other kinds also gets a short [ChangeSequence].
  private static final int SOME_CHANGES = 8;

  private final SeededRandom random;
  private final ScenarioSize size;

  private ScenarioGenerator(SeededRandom random, ScenarioSize size) {
    this.random = random;
    this.size = size;
  }

  /// The scenario that a seed produces when no kind is selected.
  public static Scenario of(long seed) {
    SeededRandom random = new SeededRandom(seed);
    ScenarioSize size = ScenarioSize.of(random);
    SeededRandom changes = random.part("changes");
    if (size == ScenarioSize.SMALL && changes.roll(MOSTLY_CHANGES, "mostly") == 0) {
      return ChangeScenarioGenerator.of(seed, size);
    }
    if (size == ScenarioSize.SMALL && changes.roll(ROLLBACKS, "rollbacks") == 0) {
      return RollbackGenerator.of(seed, size);
    }
    if (size == ScenarioSize.SMALL && changes.roll(INSPECTIONS, "inspections") == 0) {
      return InspectionGenerator.of(seed, size);
    }
    if (size == ScenarioSize.SMALL && changes.roll(SCHEDULING, "scheduling") == 0) {
      return SchedulingGenerator.of(seed, size);
    }
    if (size == ScenarioSize.SMALL && changes.roll(REMEDIES, "remedies") == 0) {
      return SharedInterruptGenerator.of(seed, size);
    }
    if (size == ScenarioSize.SMALL && changes.roll(HARM, "harm") == 0) {
      return HarmGenerator.of(seed);
    }
    if (size == ScenarioSize.SMALL && changes.roll(CONTROLLERS, "controllers") == 0) {
      return OtherControllersGenerator.of(seed, size);
    }
    Scenario scenario = ofAnyKind(seed, random, size);
    return changes.roll(SOME_CHANGES, "some") == 0
        ? new ChangeSequence(changes, scenario).with(1 + changes.roll(2, "length"))
        : scenario;
  }

  private static Scenario ofAnyKind(long seed, SeededRandom random, ScenarioSize size) {
    boolean interrupts =
        size != ScenarioSize.LARGE && random.part("interrupts").roll(INTERRUPTING, "has") == 0;
    if (interrupts && random.part("budgets").roll(UNDER_BUDGET, "has") == 0) {
      return underBudget(seed, size);
    }
    Scenario scenario = interrupts ? interrupting(seed, size) : of(seed, size);
    return random.part("rollouts").roll(ROLLING_OUT, "has") == 0 ? rollingOut(scenario) : scenario;
  }

  /// A basic scenario of that size, without interrupts. [#of(long)] usually returns a different
  /// scenario for the same seed.
  public static Scenario of(long seed, ScenarioSize size) {
    return new ScenarioGenerator(new SeededRandom(seed), size).make(seed);
  }

  /// A scenario with package interrupts and workloads to drain.
  public static Scenario interrupting(long seed, ScenarioSize size) {
    return new InterruptGenerator(new SeededRandom(seed).part("interrupts"), of(seed, size))
        .scenario();
  }

  /// A scenario with DeploymentPolicies, priorities and the runtime-required taint.
  public static Scenario rollingOut(long seed, ScenarioSize size) {
    return rollingOut(of(seed, size));
  }

  /// A scenario with interrupts and workloads, as well as DeploymentPolicies, priorities and the
  /// runtime-required taint.
  public static Scenario withBoth(long seed, ScenarioSize size) {
    return rollingOut(interrupting(seed, size));
  }

  /// A scenario with interrupts, a tight budget and taints from another controller.
  public static Scenario underBudget(long seed, ScenarioSize size) {
    return new BudgetGenerator(new SeededRandom(seed).part("budgets"), interrupting(seed, size))
        .scenario();
  }

  private static Scenario rollingOut(Scenario scenario) {
    return new RolloutGenerator(new SeededRandom(scenario.seed()).part("rollouts"), scenario)
        .scenario();
  }

  private Scenario make(long seed) {
    FleetGenerator fleet = new FleetGenerator(random.part("fleet"), size);
    Duration faultsEnd = size.faultsEnd(random);
    Scenario undisturbed =
        new Scenario(
            seed,
            settings(),
            fleet.nodes(),
            fleet.policies(),
            fleet.nodeWrights(),
            List.of(),
            List.of(),
            faultsEnd);
    return undisturbed.with(disturbances(undisturbed));
  }

  private Settings settings() {
    return new Settings(
        random.roll(4, "back-off limit"),
        Duration.ofSeconds(random.roll(3, "time-out") == 0 ? 40 : 120),
        Duration.ofMinutes(2 + random.roll(20, "ttl")),
        Duration.ofMinutes(2 + random.roll(8, "ttl of failed")),
        random.roll(4, "reapply") == 0);
  }

  private List<Disturbance> disturbances(Scenario of) {
    int actions = size.actions(random);
    int faults = size.faults(random);
    List<Disturbance> all = new ArrayList<>();
    UserActionGenerator actionGenerator = new UserActionGenerator(random.part("deeds"), of);
    FaultGenerator faultGenerator = new FaultGenerator(random.part("troubles"), of);
    for (int i = 0; i < actions; i++) {
      Duration at = random.between(Duration.ofMillis(500), of.faultsEnd(), "at", i);
      for (UserActionGenerator.ScheduledAction each : actionGenerator.actions(i, at)) {
        all.add(new Disturbance.TimedAction(all.size(), each.at(), each.action()));
      }
    }
    for (int i = 0; i < faults; i++) {
      Duration from = random.between(Duration.ZERO, of.faultsEnd(), "from", i);
      Duration lasts = random.between(Duration.ofSeconds(2), Duration.ofMinutes(2), "lasts", i);
      Duration to =
          from.plus(lasts).compareTo(of.faultsEnd()) > 0 ? of.faultsEnd() : from.plus(lasts);
      all.add(new Disturbance.FaultWindow(all.size(), from, to, faultGenerator.fault(i)));
    }
    if (random.roll(WITH_RACE, "storm") == 0) {
      all.addAll(new RaceGenerator(random.part("storms"), of, all.size()).race());
    }
    all.sort(Comparator.comparing(Disturbance::from).thenComparingInt(Disturbance::id));
    return all;
  }
}
