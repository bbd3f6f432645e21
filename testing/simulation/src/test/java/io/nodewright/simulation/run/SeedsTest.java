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
import org.junit.jupiter.params.provider.CsvSource;

/// Runs fixed ranges of seeds, and tests determinism, coverage reporting and shrinking.
class SeedsTest {

  /// A seed that has many disturbances, and fails without [Safeguard#ENTRY_BEFORE_JOB].
  private static final long FAILING_SEED = 4;

  private static final int THREADS = Runtime.getRuntime().availableProcessors();

  /// Each row has a kind of scenario, the seeds at which the second tier starts and ends, and the
  /// seed at which the third ends. The other kinds cost several times as much as `ALL`.
  private static final String TIERS =
      """
      ALL,         6, 14, 110
      BOTH,        0,  2,  15
      BUDGETS,     0,  2,  15
      MAINTENANCE, 0,  2,  15
      CHANGES,     0,  2,  15
      ROLLBACKS,   0,  2,  15
      SCHEDULING,  0,  1,   5
      INSPECTIONS, 0,  1,   5
      REMEDIES,    0,  1,  15
      HARM,        0,  2,  30
      CONTROLLERS, 0,  1,  15
      DRAINS,      0,  2,  30
      """;

  @Test
  @DisplayName("the first seeds violate no invariant")
  void firstSeeds() {
    assertEquals(List.of(), failing(ScenarioKind.ALL, 0, 6));
  }

  @Tag("extended")
  @ParameterizedTest(name = "the seeds of {0} from {1} to {2} violate no invariant")
  @CsvSource(textBlock = TIERS)
  void moreSeeds(ScenarioKind kind, int from, int end) {
    assertEquals(List.of(), failing(kind, from, end - from));
  }

  @Tag("slow")
  @ParameterizedTest(name = "the seeds of {0} from {2} to {3} violate no invariant")
  @CsvSource(textBlock = TIERS)
  void remainingSeeds(ScenarioKind kind, int secondTierStart, int from, int end) {
    assertEquals(List.of(), failing(kind, from, end - from));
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
    ScenarioRun.Outcome outcome = run(ScenarioGenerator.of(0), Safeguards.ALL);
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
    return run(ScenarioGenerator.of(seed), Safeguards.ALL).fingerprint();
  }

  private static ScenarioRun.Outcome run(Scenario scenario, Safeguards safeguards) {
    return ScenarioRun.of(scenario, safeguards, WriteFaultPlan.none(), new RunObserver());
  }
}
