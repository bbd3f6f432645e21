package io.nodewright.simulation.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.simulation.mutant.Safeguard;
import io.nodewright.simulation.mutant.Safeguards;
import io.nodewright.simulation.operator.WriteFaultPlan;
import io.nodewright.simulation.scenario.Scenario;
import io.nodewright.simulation.scenario.ScenarioGenerator;
import io.nodewright.simulation.scenario.ScenarioKind;
import io.nodewright.simulation.scenario.ScenarioSize;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs fixed ranges of seeds, and tests determinism, coverage reporting and shrinking.
class SeedsTest {

  /// A seed that has many disturbances, and fails without [Safeguard#ENTRY_BEFORE_JOB].
  private static final long FAILING_SEED = 4;

  private static final int THREADS = Runtime.getRuntime().availableProcessors();

  @Test
  @DisplayName("the first seeds violate no invariant")
  void firstSeeds() {
    assertEquals(List.of(), failing(ScenarioKind.ALL, 0, 6));
  }

  @Tag("extended")
  @ParameterizedTest(name = "25 seeds from {0} violate no invariant")
  @ValueSource(ints = {6, 31, 56, 81})
  void moreSeeds(int from) {
    assertEquals(List.of(), failing(ScenarioKind.ALL, from, 25));
  }

  @Tag("slow")
  @ParameterizedTest(name = "15 seeds of {0} violate no invariant")
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ALL")
  void seedsOfEachKind(ScenarioKind kind) {
    assertEquals(List.of(), failing(kind, 200, 15));
  }

  @Test
  void mostSeedsHaveSeveralNodesAndNodeWrights() {
    long usual =
        LongStream.range(0, 500)
            .mapToObj(ScenarioKind.ALL::scenario)
            .filter(each -> each.nodes().size() >= 3 && each.nodeWrights().size() > 1)
            .count();
    assertTrue(usual > 250, usual + " of 500");
  }

  @Test
  @Tag("slow")
  @DisplayName("5,000 seeds violate no invariant")
  @Timeout(value = 4, unit = TimeUnit.HOURS)
  void manySeeds() {
    assertEquals(List.of(), failing(ScenarioKind.ALL, 100_000, 5_000));
  }

  @Test
  @DisplayName("the report lists the faults and invariants that were never exercised")
  @Tag("extended")
  void reportListsCoverageGaps() {
    ScenarioRun.Outcome outcome = run(ScenarioKind.ALL.scenario(0), Safeguards.ALL);
    CoverageReport report = new CoverageReport();
    int before = report.gaps().size();
    report.add(outcome.findings());
    report.add(outcome.faults());

    List<String> zeros = report.gaps();

    assertTrue(zeros.contains("invariant V-crash was never checked"), zeros::toString);
    assertFalse(zeros.contains("invariant V-live was never checked"), zeros::toString);
    assertTrue(zeros.size() < before, () -> before + " before, now " + zeros);
  }

  @Test
  @DisplayName("the same seed gives the same run, and another seed a different one")
  void deterministic() {
    long first = fingerprint(7);

    assertEquals(first, fingerprint(7));
    assertNotEquals(first, fingerprint(8));
  }

  @Test
  @DisplayName("a shrunk scenario still violates the same invariant when replayed")
  @Tag("extended")
  void shrunkScenarioReplays() {
    Safeguards weak = Safeguards.without(Safeguard.ENTRY_BEFORE_JOB);
    Scenario whole = ScenarioGenerator.of(FAILING_SEED, ScenarioSize.MEDIUM);
    String invariant = run(whole, weak).findings().violations().getFirst().id();
    Set<Integer> out = new Shrinker(weak).removable(whole, invariant);

    assertFalse(out.isEmpty(), "nothing was left out");
    ScenarioRun.Outcome again = run(whole.without(out), weak);

    assertTrue(
        again.findings().violations().stream().anyMatch(each -> each.id().equals(invariant)),
        () -> "seed %d without %s".formatted(FAILING_SEED, out));
  }

  private static List<String> failing(ScenarioKind mix, long from, long count) {
    return new Simulator(Safeguards.ALL, THREADS, mix)
        .run(from, count, 3, _ -> {}).failed().stream()
            .map(each -> "seed %d: %s".formatted(each.seed(), each.first()))
            .toList();
  }

  private static long fingerprint(long seed) {
    return run(ScenarioKind.ALL.scenario(seed), Safeguards.ALL).fingerprint();
  }

  private static ScenarioRun.Outcome run(Scenario scenario, Safeguards safeguards) {
    return ScenarioRun.of(scenario, safeguards, WriteFaultPlan.none(), new RunObserver());
  }
}
