package io.nodewright.simulation.run;

import io.nodewright.simulation.invariant.Findings;
import io.nodewright.simulation.mutant.Safeguards;
import io.nodewright.simulation.operator.WritePlan;
import io.nodewright.simulation.operator.WritePlan.Fate;
import io.nodewright.simulation.random.SeededRandom;
import io.nodewright.simulation.scenario.Scenario;
import java.util.List;

/// V-crash: a run in which the operator dies just before or after one write, or loses one response,
/// ends in the same state as the run without that fault.
///
/// Scenarios run here without their disturbances, whose results would depend on timing. Other runs
/// crash at arbitrary times, and V-live checks those.
final class CrashComparison {

  private static final String ID = "V-crash";
  private static final List<Fate> FATES =
      List.of(Fate.DIES_BEFORE, Fate.DIES_AFTER, Fate.ANSWER_IS_LOST);

  private final Safeguards safeguards;
  private final Findings findings;

  CrashComparison(Safeguards safeguards, Findings findings) {
    this.safeguards = safeguards;
    this.findings = findings;
  }

  /// Injects a fault at each of `samples` randomly chosen writes, in separate runs.
  void sample(Scenario made, int samples) {
    Scenario scenario = made.with(List.of());
    SeededRandom random = new SeededRandom(made.seed()).part("crash");
    Run.Outcome plain = Run.of(scenario, safeguards, WritePlan.none(), new RunObserver());
    if (!plain.right() || plain.writes() == 0) {
      plain
          .findings()
          .violations()
          .forEach(each -> findings.violated(each.id(), each.at(), each.sentence()));
      return;
    }
    for (int i = 0; i < samples; i++) {
      hit(
          scenario,
          plain,
          random.roll((int) plain.writes(), "write", i),
          random.pick(FATES, "fate", i));
    }
  }

  private void hit(Scenario scenario, Run.Outcome plain, long write, Fate fate) {
    Run.Outcome hit =
        Run.of(scenario, safeguards, WritePlan.hitting(write, fate), new RunObserver());
    findings.checked(ID);
    String difference = plain.end().difference(hit.end());
    String what = "write %d %s".formatted(write, fate);
    if (!hit.right()) {
      Findings.Violation first = hit.findings().violations().getFirst();
      findings.violated(ID, first.at(), what + ": " + first.id() + " " + first.sentence());
    } else if (!difference.isEmpty()) {
      findings.violated(ID, scenario.begin(), what + " ends otherwise: " + difference);
    }
  }
}
