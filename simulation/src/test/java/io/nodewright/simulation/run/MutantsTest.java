package io.nodewright.simulation.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nodewright.simulation.operator.Protection;
import io.nodewright.simulation.operator.Protections;
import io.nodewright.simulation.operator.WritePlan;
import io.nodewright.simulation.scenario.Deed;
import io.nodewright.simulation.scenario.Disturbance;
import io.nodewright.simulation.scenario.Scenario;
import io.nodewright.simulation.scenario.ScenarioMaker;
import io.nodewright.simulation.scenario.Size;
import io.nodewright.simulation.scenario.Trouble;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Each protection of the operator is worth its code: a seed holds with it and fails without it, by
/// the invariant that the protection is for.
class MutantsTest {

  static Stream<Arguments> mutants() {
    return Stream.of(
        arguments(Protection.READ_YOUR_WRITES, 20L, "LW2"),
        arguments(Protection.STATUS_VERSION, 20L, "LW2"),
        arguments(Protection.RECORD_BEFORE_MARKER, 4L, "LW4"),
        arguments(Protection.MEMBERSHIP_BEFORE_WORK, 4L, "V-budget"),
        arguments(Protection.ENTRY_BEFORE_JOB, 4L, "LW3"),
        arguments(Protection.LIST_ENDS_AT_FAILURE, 60L, "LW2"),
        arguments(Protection.REREAD_AFTER_FAILURE, 30L, "LW2"),
        arguments(Protection.BUSY_NODES, 14L, "LW2"),
        arguments(Protection.FENCE, 4L, "one-leader"),
        arguments(Protection.CONFIG_GATE, 20L, "LX11"),
        arguments(Protection.STATUS_SKIPPED_WHEN_EQUAL, 4L, "V-quiet"),
        arguments(Protection.NODE_PRECONDITION, 112L, "LX1"),
        arguments(Protection.FINALIZER_LAST, 649L, "V-delete"));
  }

  /// Those of interrupts, in scenarios that have some.
  static Stream<Arguments> mutantsOfInterrupts() {
    return Stream.of(
        arguments(Protection.CORDON_BEFORE_DRAIN, 8L, "V-cordon"),
        arguments(Protection.RESTART_ALLOWANCE, 159L, "I62"));
  }

  /// Those that a small scenario shows.
  static Stream<Arguments> mutantsOfSmallScenarios() {
    return Stream.of(
        arguments(Protection.SLOT_KEPT, ScenarioMaker.underBudget(6L, Size.TINY), "V-disruption"),
        arguments(Protection.READY_AFTER_CONFIG, ScenarioMaker.of(2L, Size.TINY), "V-ready"),
        arguments(Protection.LOST_PODS, ScenarioMaker.of(200_391L, Size.SMALL), "V-once"),
        arguments(Protection.NODE_UID, ScenarioMaker.of(502L, Size.SMALL), "LW2"),
        arguments(Protection.JOB_NAMES, retimed(ScenarioMaker.of(1_961L, Size.SMALL), 1), "V-once"),
        arguments(
            Protection.LEFT_PODS, retimed(ScenarioMaker.of(90_001_913L, Size.TINY), 1), "V-once"),
        arguments(Protection.FIRST_LOOK, ScenarioMaker.of(90_002_075L, Size.TINY), "LX4"),
        arguments(Protection.DOUBTED_ABSENCE, ScenarioMaker.of(51_000_525L, Size.TINY), "V-once"),
        arguments(Protection.JOB_UID, ScenarioMaker.interrupting(5_000_235L, Size.TINY), "LW2"),
        arguments(Protection.CONFIRMED_NODE, takeoverWithStaleNodes(), "V-once"),
        arguments(Protection.KNOWN_ENDS, ScenarioMaker.withBoth(330_676L, Size.TINY), "V-live"),
        arguments(
            Protection.CONFIRMED_ABSENCE,
            ScenarioMaker.interrupting(41_000_531L, Size.TINY),
            "V-ready"),
        arguments(
            Protection.CORDON_KEPT_AT_RESET,
            ScenarioMaker.interrupting(4L, Size.SMALL),
            "V-cordon"));
  }

  /// The same disturbances with the latencies of another seed. When a change to the operator moves
  /// a rare race out of its pinned scenario, this finds it again within a few seeds.
  private static Scenario retimed(Scenario from, long seed) {
    return new Scenario(
        seed,
        from.settings(),
        from.nodes(),
        from.policies(),
        from.nodeWrights(),
        from.workloads(),
        from.disturbances(),
        from.calm());
  }

  /// A standby whose node cache is behind takes over just as a stage ends.
  private static Scenario takeoverWithStaleNodes() {
    Trouble late = new Trouble.LateWatches("Node", Duration.ofSeconds(5));
    Deed takeover =
        new Deed.TakeOver(Duration.ofMillis(24_200), Duration.ofSeconds(8), Duration.ofSeconds(16));
    return ScenarioMaker.withBoth(300_086_819L, Size.TINY)
        .with(
            List.of(
                new Disturbance.Spell(0, Duration.ofSeconds(10), Duration.ofSeconds(60), late),
                new Disturbance.Act(1, Duration.ofSeconds(5), takeover)));
  }

  /// Those that another protection does for, in what has been tried: both are left out.
  static Stream<Arguments> mutantsInPairs() {
    return Stream.of(
        arguments(
            Protection.FOREGROUND_DELETION,
            Protection.LEFT_PODS,
            ScenarioMaker.of(14L, Size.MEDIUM),
            "V-once"),
        arguments(
            Protection.TERMINATING_PODS,
            Protection.CONFIRMED_ABSENCE,
            ScenarioMaker.interrupting(159L, Size.MEDIUM),
            "LX3"));
  }

  @ParameterizedTest(name = "{3} without {0} and {1} fails")
  @MethodSource("mutantsInPairs")
  void isCaught(Protection left, Protection doingForIt, Scenario scenario, String invariant) {
    assertEquals(List.of(), violated(scenario, Protections.without(left)));
    assertEquals(List.of(invariant), violated(scenario, Protections.without(left, doingForIt)));
  }

  @ParameterizedTest(name = "{2} without {0} fails, small as the scenario is")
  @MethodSource("mutantsOfSmallScenarios")
  void isCaughtInASmallScenario(Protection left, Scenario scenario, String invariant) {
    isCaught(left, scenario, invariant);
  }

  /// Those of rollouts and gates, in scenarios that have policies, an order and gates.
  static Stream<Arguments> mutantsOfRollouts() {
    return Stream.of(
        arguments(Protection.ORDER, 3L, "V-order"),
        arguments(Protection.BARRIER, 20L, "V-order"),
        arguments(Protection.GATE_OF_ALL, 18L, "V-taint"),
        arguments(Protection.GATED_FIRST, 110L, "V-taint"),
        arguments(Protection.PINNED_ORDER, 0L, "node-order"),
        arguments(Protection.STOPS, 28L, "V-stop"),
        arguments(Protection.BATCH_SIZE, 22L, "V-budget"));
  }

  @ParameterizedTest(name = "{2} without {0} seed {1} fails")
  @MethodSource("mutants")
  void isCaught(Protection left, long seed, String invariant) {
    isCaught(left, ScenarioMaker.of(seed, Size.MEDIUM), invariant);
  }

  @ParameterizedTest(name = "{2} without {0} seed {1} with interrupts fails")
  @MethodSource("mutantsOfInterrupts")
  void isCaughtAmongInterrupts(Protection left, long seed, String invariant) {
    isCaught(left, ScenarioMaker.interrupting(seed, Size.MEDIUM), invariant);
  }

  @ParameterizedTest(name = "{2} without {0} seed {1} with a rollout fails")
  @MethodSource("mutantsOfRollouts")
  void isCaughtInRollouts(Protection left, long seed, String invariant) {
    isCaught(left, ScenarioMaker.rollingOut(seed, Size.SMALL), invariant);
  }

  private static void isCaught(Protection left, Scenario scenario, String invariant) {
    assertEquals(List.of(), violated(scenario, Protections.ALL), "with every protection");
    assertEquals(List.of(invariant), violated(scenario, Protections.without(left)));
  }

  @Test
  @DisplayName("every protection has its mutant")
  void allAreTried() {
    EnumSet<Protection> missing = EnumSet.allOf(Protection.class);
    Stream.of(
            mutants(),
            mutantsOfInterrupts(),
            mutantsOfRollouts(),
            mutantsOfSmallScenarios(),
            mutantsInPairs())
        .flatMap(rows -> rows)
        .forEach(row -> missing.remove((Protection) row.get()[0]));

    assertEquals(EnumSet.noneOf(Protection.class), missing);
  }

  /// The invariant that ended the run; none when all held.
  private static List<String> violated(Scenario scenario, Protections protections) {
    return Run.of(scenario, protections, WritePlan.none(), new Chronicle())
        .findings()
        .violations()
        .stream()
        .map(each -> each.id())
        .distinct()
        .limit(1)
        .toList();
  }
}
