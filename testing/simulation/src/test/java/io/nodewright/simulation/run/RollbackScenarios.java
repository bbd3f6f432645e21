package io.nodewright.simulation.run;

import static io.nodewright.simulation.run.ScenarioBuilder.nodes;

import io.nodewright.simulation.scenario.Fault;
import io.nodewright.simulation.scenario.MaintenanceSetup;
import io.nodewright.simulation.scenario.UserAction;
import java.time.Duration;

/// The [NamedScenario]s in which a change fails, and the nodes return to the first revision.
final class RollbackScenarios {
  private RollbackScenarios() {}

  /// @param onFailure `Rollback`, or `Stop` to have a user undo the change
  static ScenarioBuilder versionFailsOnTheThirdNode(String onFailure) {
    return nodes(4)
        .budget(1)
        .rollout(onFailure)
        .aide(draft -> draft.interrupt("reboot"))
        .faultsEndAt(700)
        .from(
            0,
            new Fault.FailingSteps(
                "alpha", "aide", "upgrade", "n2", 1_000, Fault.StepFailure.CHECK_FAILS))
        .at(300, new UserAction.ChangeVersion("alpha", "aide", "2.0.0"))
        .at(690, undoUnless(onFailure));
  }

  static ScenarioBuilder configFailsAHealthCheck(String onFailure) {
    return nodes(3)
        .budget(1)
        .rollout(onFailure)
        .aide(draft -> draft.configInterrupt("a.conf", "reboot"))
        .faultsEndAt(400)
        .policy(new MaintenanceSetup.MaintenancePolicyPlan("all", "", 1, 1, 0, true, true, 15))
        .at(100, new UserAction.ChangeConfig("alpha", "aide", "a.conf", "bad"))
        .at(100, new UserAction.FailHealthCheck("n0", true))
        .at(300, undoUnless(onFailure))
        .at(305, new UserAction.FailHealthCheck("n0", false));
  }

  /// The first node reboots into 2.0.0, and only restarts a service for 3.0.0. Then a user undoes
  /// the change.
  static ScenarioBuilder canaryBootedAnIntermediateVersion() {
    return nodes(2)
        .rollout("Stop", 1)
        .pruningRevisions()
        .faultsEndAt(400)
        .at(40, new UserAction.Approve("alpha"))
        .at(100, new UserAction.UpgradeWithInterrupt("alpha", "aide", "2.0.0", "reboot"))
        .at(250, new UserAction.UpgradeWithInterrupt("alpha", "aide", "3.0.0", "service"))
        .at(350, new UserAction.Undo("alpha"));
  }

  /// The status is lost while the canary waits, and again just after it is approved.
  static ScenarioBuilder statusLostAroundAnApproval() {
    return nodes(4)
        .rollout("Stop", 1, 2)
        .at(40, new UserAction.WipeStatus("alpha"))
        .at(60, new UserAction.Approve("alpha"))
        .at(60, new UserAction.WipeStatus("alpha"));
  }

  private static UserAction undoUnless(String onFailure) {
    return onFailure.equals("Rollback")
        ? new UserAction.WipeStatus("alpha")
        : new UserAction.Undo("alpha");
  }

  /// The upgrade fails on the third node, and so does its rollback. Then the status is lost.
  static ScenarioBuilder statusLostDuringAStoppedRollback() {
    return nodes(4)
        .canaryPolicy()
        .rollout("Rollback")
        .faultsEndAt(1300)
        .from(
            100,
            new Fault.FailingSteps("alpha", "aide", "", "n2", 1_000, Fault.StepFailure.CHECK_FAILS))
        .at(100, new UserAction.ChangeVersion("alpha", "aide", "2.0.0"))
        .at(400, new UserAction.WipeStatus("alpha"));
  }

  /// Auto-repair replaces each machine a minute after the edit has reached it.
  static ScenarioBuilder editPreventsBooting() {
    return nodes(3)
        .budget(1)
        .rollout("Stop")
        .aide(draft -> draft.configInterrupt("a.conf", "reboot"))
        .faultsEndAt(400)
        .from(
            100,
            new Fault.HarmfulConfig(
                "bad", Fault.Harm.NO_BOOT, Duration.ZERO, Duration.ofMinutes(1)))
        .at(100, new UserAction.ChangeConfig("alpha", "aide", "a.conf", "bad"));
  }
}
