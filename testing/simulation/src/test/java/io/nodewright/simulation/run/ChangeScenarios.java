package io.nodewright.simulation.run;

import static io.nodewright.simulation.run.ScenarioBuilder.nodes;

import io.nodewright.simulation.scenario.Fault;
import io.nodewright.simulation.scenario.MaintenanceSetup;
import io.nodewright.simulation.scenario.UserAction;

/// The [NamedScenario]s in which a second change arrives before the first has been fully handled.
final class ChangeScenarios {

  private static final UserAction CLOSE = new UserAction.CloseWindows(true);
  private static final UserAction OPEN = new UserAction.CloseWindows(false);
  private static final UserAction EDIT =
      new UserAction.ChangeConfig("alpha", "aide", "a.conf", "second");
  private static final UserAction UNINSTALL = new UserAction.SetUninstall("alpha", "aide", true);
  private static final UserAction CANCEL = new UserAction.SetUninstall("alpha", "aide", false);
  private static final Fault SLOW_DRAINS = new Fault.SlowShutdown("web");

  private ChangeScenarios() {}

  /// Edits the config before the initial installation has rebooted the node. The installation and
  /// the edit then each need a reboot within the same NodeWright generation.
  static ScenarioBuilder heldEditRequiresAReboot() {
    return nodes(1)
        .aide(draft -> draft.interrupt("reboot").configInterrupt("a.conf", "reboot"))
        .at(2, EDIT);
  }

  /// Uninstalls before the rollback, because otherwise the webhook rejects the lower version.
  static ScenarioBuilder rollbackAfterAFailedUpgrade() {
    return nodes(1)
        .from(0, fails("upgrade", Fault.StepFailure.CHECK_FAILS))
        .at(20, version("2.0.0"))
        .at(60, UNINSTALL)
        .at(100, version("1.0.0"))
        .at(100, CANCEL);
  }

  static ScenarioBuilder rollbackAfterAnUpgrade() {
    return nodes(1)
        .aide(draft -> draft.uninstall(false, false))
        .at(30, version("2.0.0"))
        .at(60, version("1.0.0"));
  }

  static ScenarioBuilder uninstallCancelled() {
    return nodes(1)
        .from(0, fails("uninstall", Fault.StepFailure.CHECK_FAILS))
        .at(30, UNINSTALL)
        .at(70, CANCEL);
  }

  static ScenarioBuilder uninstallDuringAPendingUpgrade() {
    return pendingUpgrade().at(80, UNINSTALL).at(90, OPEN);
  }

  static ScenarioBuilder deletionDuringAPendingUpgrade() {
    return pendingUpgrade().at(80, new UserAction.DeleteNodeWright("alpha")).at(90, OPEN);
  }

  private static ScenarioBuilder pendingUpgrade() {
    return nodes(1)
        .aide(draft -> draft.interrupt("noop"))
        .policy(0)
        .at(65, CLOSE)
        .at(70, version("1.1.0"));
  }

  static ScenarioBuilder statusLostWhileARebootIsOwed() {
    return editOutsideTheWindow().at(50, new UserAction.WipeStatus("alpha"));
  }

  static ScenarioBuilder editRevertedBeforeItBegan() {
    return editOutsideTheWindow().at(50, new UserAction.RevertConfig("alpha", "aide")).at(70, OPEN);
  }

  private static ScenarioBuilder editOutsideTheWindow() {
    return nodes(1)
        .aide(draft -> draft.configInterrupt("a.conf", "reboot"))
        .policy(0)
        .at(25, CLOSE)
        .at(30, EDIT);
  }

  /// The status is erased when `n0` has finished and a taint keeps `n1` from starting.
  static ScenarioBuilder statusLostDuringARollout() {
    return nodes(2)
        .budget(1)
        .at(1, new UserAction.Taint("n1", true))
        .at(40, new UserAction.WipeStatus("alpha"))
        .at(50, new UserAction.Taint("n1", false));
  }

  /// `n0` joins the first batch while the window is closed, then gets the ignore label.
  static ScenarioBuilder firstNodeIsHeldByAPolicy() {
    return nodes(2)
        .interrupt("reboot")
        .canaryPolicy()
        .policy(0)
        .at(0, CLOSE)
        .at(10, new UserAction.Ignore("n0", true))
        .at(20, OPEN);
  }

  /// Resets nodes that registered already tainted. They lack the `autoTaint_` annotation, which
  /// would survive the reset and keep the operator from tainting them again.
  static ScenarioBuilder resetOfServingNodes() {
    return nodes(0)
        .interrupt("reboot")
        .runtimeRequired()
        .policy(0)
        .at(0, new UserAction.AddTaintedNode("n0", "east", false))
        .at(0, new UserAction.AddTaintedNode("n1", "east", false))
        .at(80, CLOSE)
        .at(90, new UserAction.Reset("alpha", ""));
  }

  /// The node is still draining for the upgrade to 1.2.0 when the maintenance window closes.
  static ScenarioBuilder windowClosesAfterARollback() {
    return nodes(1)
        .faultsEndAt(360)
        .interrupt("service")
        .aide(draft -> draft.uninstall(false, false))
        .policy(0)
        // Pause at first, so that the workload's Pods exist well before the first cordon. Otherwise
        // the invariants would mistake them for Pods re-created on the cordoned node.
        .at(0, new UserAction.Pause("alpha", true))
        .at(5, new UserAction.Pause("alpha", false))
        .from(0, new Fault.NodesFail("alpha", "1.1.0", 1))
        .at(60, version("1.1.0"))
        .at(140, version("1.0.0"))
        .from(240, SLOW_DRAINS)
        .at(250, version("1.2.0"))
        .at(260, CLOSE);
  }

  /// Edits `alpha` and `beta` at once. Injected conflicts delay the update of `alpha`'s ConfigMap,
  /// so for a while its config edit is only in the spec.
  static ScenarioBuilder barrierAndSuccessorEditedTogether() {
    return nodes(2)
        .thenBeta("all")
        .from(59, new Fault.Conflicts("ConfigMap", "alpha-aide-1.0.0", 1))
        .at(60, EDIT)
        .at(60, new UserAction.ChangeVersion("beta", "aide", "2.0.0"));
  }

  /// `n0` finishes its first `config` stage while a config edit must wait for `n1` to complete.
  static ScenarioBuilder newNodeFinishesDuringAHeldEdit() {
    return nodes(2).budget(1).runtimeRequired().at(3, EDIT);
  }

  static ScenarioBuilder policyStatusLostDuringASoak() {
    return nodes(2).interrupt("service").policy(60).at(50, new UserAction.WipePolicyStatus("all"));
  }

  static ScenarioBuilder policyStatusLostWithAnUnhealthyNode() {
    return nodes(2)
        .interrupt("service")
        .policy(new MaintenanceSetup.MaintenancePolicyPlan("all", "", 1, 1, 0, true))
        .at(5, new UserAction.FailHealthCheck("n0", true))
        .at(50, new UserAction.WipePolicyStatus("all"));
  }

  private static UserAction version(String version) {
    return new UserAction.ChangeVersion("alpha", "aide", version);
  }

  private static Fault fails(String stage, Fault.StepFailure how) {
    return new Fault.FailingSteps("alpha", "aide", stage, "", 1_000, how);
  }
}
