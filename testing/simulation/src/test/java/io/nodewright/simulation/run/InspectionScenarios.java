package io.nodewright.simulation.run;

import static io.nodewright.simulation.run.ScenarioBuilder.nodes;

import io.nodewright.simulation.fault.Activation;
import io.nodewright.simulation.scenario.Fault;
import io.nodewright.simulation.scenario.PackageDraft;
import io.nodewright.simulation.scenario.UserAction;

/// The [NamedScenario]s with preflights, optional interrupts and rechecks.
final class InspectionScenarios {

  private InspectionScenarios() {}

  /// The tag does not exist at first, and the registry stops once the node is cordoned.
  static ScenarioBuilder wrongTagThenRegistryOutage() {
    return nodes(1)
        .interrupt("service")
        .preflight()
        .from(0, new Fault.ImageMissing("aide:1.0.0"))
        .at(10, new UserAction.ChangeVersion("alpha", "aide", "1.0.1"))
        .from(17, new Fault.ImageMissing(""));
  }

  /// The first upgrade ends under the user's cordon, so the operator does not uncordon the node.
  /// The taint delays the second until the operator must have seen the edit.
  static ScenarioBuilder upgradeAfterAUsersCordon() {
    return nodes(1)
        .preflight()
        .faultsEndAt(240)
        .at(30, new UserAction.Cordon("n0", true))
        .at(40, new UserAction.UpgradeWithInterrupt("alpha", "aide", "2.0.0", "service"))
        .at(180, new UserAction.Cordon("n0", false))
        .at(190, new UserAction.Taint("n0", true))
        .at(200, new UserAction.ChangeVersion("alpha", "aide", "3.0.0"))
        .at(230, new UserAction.Taint("n0", false));
  }

  static ScenarioBuilder hostsNeedDifferentDisruptions() {
    return nodes(3)
        .budget(1)
        .interrupt("reboot")
        .aide(PackageDraft::optionalInterrupt)
        .at(0, new UserAction.SetActivation("n0", Activation.LIVE))
        .at(0, new UserAction.SetActivation("n1", Activation.LATE_DRAIN))
        .at(0, new UserAction.SetActivation("n2", Activation.LATE_INTERRUPT));
  }

  /// `needs-interrupt` reports `live`, so `config` runs without a drain. An `env` edit then
  /// invalidates that result while the second check, after `config`, is still running.
  static ScenarioBuilder envEditedBeforeTheSecondAnswer() {
    return nodes(1)
        .interrupt("reboot")
        .aide(PackageDraft::optionalInterrupt)
        .at(0, new UserAction.SetActivation("n0", Activation.LATE_DRAIN))
        .from(
            0,
            new Fault.FailingSteps(
                "alpha", "aide", "still-needs-interrupt", "", 1, Fault.StepFailure.HANGS))
        .at(40, new UserAction.ChangeEnv("alpha", "aide", "other"));
  }

  static ScenarioBuilder twoHostsDriftUnderPauseAt() {
    return nodes(2)
        .rollout("Stop", 1)
        .aide(draft -> draft.recheck("5m", "Repair"))
        .at(25, new UserAction.Approve("alpha"))
        .at(60, new UserAction.EditHost("n0", "alpha", "aide"))
        .at(60, new UserAction.EditHost("n1", "alpha", "aide"))
        .at(61, new UserAction.Verify("alpha", ""))
        .at(110, new UserAction.Approve("alpha"));
  }

  static ScenarioBuilder verifyDuringAnotherRollout() {
    return nodes(1)
        .thenBeta("node")
        .at(50, new UserAction.ChangeVersion("beta", "aide", "2.0.0"))
        .at(51, new UserAction.Verify("alpha", ""));
  }
}
