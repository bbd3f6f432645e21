package io.nodewright.simulation.run;

import io.nodewright.simulation.invariant.Findings;
import io.nodewright.simulation.mutant.Safeguards;
import io.nodewright.simulation.operator.WriteFaultPlan;
import io.nodewright.simulation.operator.WriteFaultPlan.WriteOutcome;
import io.nodewright.simulation.random.SeededRandom;
import io.nodewright.simulation.scenario.Scenario;
import java.util.List;

/// Checks the invariant `V-crash`: if the operator dies just before or after one write, or loses
/// one response, the run ends in the same state as it does without that fault.
///
/// The scenario's own disturbances are left out, because their results depend on timing. Ordinary
/// runs combine crashes with other disturbances, and check convergence (invariant `V-live`).
final class CrashEquivalenceCheck {

  private static final String ID = "V-crash";
  private static final List<WriteOutcome> WRITE_FAULTS =
      List.of(WriteOutcome.DIES_BEFORE, WriteOutcome.DIES_AFTER, WriteOutcome.ANSWER_IS_LOST);

  private final Safeguards safeguards;
  private final Findings findings;

  CrashEquivalenceCheck(Safeguards safeguards, Findings findings) {
    this.safeguards = safeguards;
    this.findings = findings;
  }

  /// Injects a fault at each of `samples` randomly chosen writes, in separate runs.
  void sample(Scenario made, int samples) {
    Scenario scenario = made.with(List.of());
    SeededRandom random = new SeededRandom(made.seed()).part("crash");
    ScenarioRun.Outcome plain =
        ScenarioRun.of(scenario, safeguards, WriteFaultPlan.none(), new RunObserver());
    if (!plain.passed() || plain.writes() == 0) {
      plain
          .findings()
          .violations()
          .forEach(each -> findings.violated(each.id(), each.at(), each.message()));
      return;
    }
    for (int i = 0; i < samples; i++) {
      hit(
          scenario,
          plain,
          random.roll((int) plain.writes(), "write", i),
          random.pick(WRITE_FAULTS, "fate", i));
    }
  }

  private void hit(Scenario scenario, ScenarioRun.Outcome plain, long write, WriteOutcome outcome) {
    ScenarioRun.Outcome hit =
        ScenarioRun.of(
            scenario, safeguards, WriteFaultPlan.hitting(write, outcome), new RunObserver());
    findings.checked(ID);
    String difference = plain.end().difference(hit.end());
    String what = "write %d %s".formatted(write, outcome);
    if (!hit.passed()) {
      Findings.Violation first = hit.findings().violations().getFirst();
      findings.violated(ID, first.at(), what + ": " + first.id() + " " + first.message());
    } else if (!difference.isEmpty()) {
      findings.violated(ID, scenario.begin(), what + " ends otherwise: " + difference);
    }
  }
}
