package io.nodewright.simulation.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.simulation.mutant.Safeguards;
import io.nodewright.simulation.operator.WriteFaultPlan;
import io.nodewright.simulation.operator.WriteFaultPlan.WriteOutcome;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

@ParameterizedClass
@EnumSource(mode = EnumSource.Mode.MATCH_ANY, names = ".*_IS_(UNDONE|ROLLED_BACK)")
@Tag("extended")
record RollbackScenariosTest(NamedScenario named) {
  @Test
  void everyHostEndsWithTheFirstRevision() {
    ScenarioRun.Outcome outcome = run(WriteFaultPlan.none());
    assertFirstRevision(outcome, "no fault");
    assertTrue(outcome.findings().checked().containsKey("V-rollback"), "nothing was rolled back");
  }

  @Test
  @Tag("slow")
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void soDoesItAfterACrashAtAnyWrite() {
    LongStream.range(0, run(WriteFaultPlan.none()).writes())
        .parallel()
        .forEach(
            write -> {
              for (WriteOutcome fate : List.of(WriteOutcome.DIES_BEFORE, WriteOutcome.DIES_AFTER)) {
                assertFirstRevision(
                    run(WriteFaultPlan.hitting(write, fate)), fate + " at write " + write);
              }
            });
  }

  private ScenarioRun.Outcome run(WriteFaultPlan plan) {
    return ScenarioRun.of(named.withTiming(0), Safeguards.ALL, plan, new RunObserver());
  }

  private static void assertFirstRevision(ScenarioRun.Outcome outcome, String fault) {
    assertEquals(List.of(), outcome.findings().violations(), fault);
    outcome
        .end()
        .facts()
        .forEach(
            (object, state) -> {
              if (object.startsWith("host ")) {
                assertTrue(
                    state.contains("version=1.0.0, config={a.conf=first}"),
                    fault + ": " + object + " has " + state);
              }
            });
  }
}
