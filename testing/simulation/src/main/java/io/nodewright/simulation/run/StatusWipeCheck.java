package io.nodewright.simulation.run;

import io.nodewright.simulation.invariant.Findings;
import io.nodewright.simulation.mutant.Safeguards;
import io.nodewright.simulation.operator.WriteFaultPlan;
import io.nodewright.simulation.scenario.Disturbance;
import io.nodewright.simulation.scenario.Scenario;
import io.nodewright.simulation.scenario.UserAction;
import java.util.List;

/// Checks the invariant `V-status`: erasing statuses must not violate another invariant or change
/// any host's final state.
///
/// Erasing a status may delay the rollout, so later user actions can have different results: the
/// webhook may reject one, or a deselected node may keep an older version. A host is therefore
/// compared only if both runs end with the same spec for it.
final class StatusWipeCheck {

  static final String ID = "V-status";

  private StatusWipeCheck() {}

  /// If the scenario erases statuses, runs it again without doing so, and compares the two runs.
  static void compare(ScenarioRun.Outcome wiped, Safeguards safeguards, Findings findings) {
    Scenario scenario = wiped.scenario();
    List<Disturbance> others =
        scenario.disturbances().stream().filter(each -> !wipes(each)).toList();
    if (others.size() == scenario.disturbances().size()) {
      return;
    }
    ScenarioRun.Outcome intact =
        ScenarioRun.of(scenario.with(others), safeguards, WriteFaultPlan.none(), new RunObserver());
    if (!intact.passed()) {
      if (wiped.passed()) {
        Findings.Violation first = intact.findings().violations().getFirst();
        findings.violated(first.id(), first.at(), "without the wipes: " + first.message());
      }
      return;
    }
    findings.checked(ID);
    if (!wiped.passed()) {
      Findings.Violation first = wiped.findings().violations().getFirst();
      findings.violated(
          ID, first.at(), "only with the wipes: " + first.id() + " " + first.message());
      return;
    }
    wiped
        .hosts()
        .forEach(
            (what, state) -> {
              String expected = intact.hosts().getOrDefault(what, state);
              if (!expected.equals(state)) {
                findings.violated(
                    ID,
                    scenario.begin(),
                    "%s ends as %s, but without the wipes as %s".formatted(what, state, expected));
              }
            });
  }

  private static boolean wipes(Disturbance disturbance) {
    return disturbance instanceof Disturbance.TimedAction act
        && (act.action() instanceof UserAction.WipeStatus
            || act.action() instanceof UserAction.WipePolicyStatus);
  }
}
