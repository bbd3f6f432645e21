package io.nodewright.simulation.run;

import static io.nodewright.simulation.run.ScenarioBuilder.nodes;

import io.nodewright.simulation.scenario.Fault;
import io.nodewright.simulation.scenario.MaintenanceCalendar;
import io.nodewright.simulation.scenario.MaintenanceSetup;
import io.nodewright.simulation.scenario.UserAction;
import java.time.Duration;
import java.util.List;

/// The [NamedScenario]s in which the operator risks violating a MaintenancePolicy.
final class PolicyScenarios {
  private PolicyScenarios() {}

  static ScenarioBuilder lastNodeFailsItsCheck(boolean afterHealthy) {
    return nodes(1)
        .interrupt("reboot")
        .policy(
            new MaintenanceSetup.MaintenancePolicyPlan("all", "", 1, 1, 0, true, afterHealthy, 30))
        .at(3, new UserAction.FailHealthCheck("n0", true));
  }

  static ScenarioBuilder servingNodesAreAutoTainted() {
    return nodes(3)
        .interrupt("reboot")
        .runtimeRequired()
        .policy(0)
        .at(0, new UserAction.KillOperator(Duration.ofSeconds(10)))
        .at(0, new UserAction.CloseWindows(true));
  }

  static ScenarioBuilder autoscalerRemovesANode() {
    return nodes(3)
        .interrupt("reboot")
        .policy(0)
        .at(0, new UserAction.KillOperator(Duration.ofSeconds(5)))
        .at(3, new UserAction.TaintForRemoval("n2"))
        .at(60, new UserAction.RemoveNode("n2"));
  }

  static ScenarioBuilder nodeDeletedDuringItsReboot() {
    return nodes(2)
        .aide(draft -> draft.interrupt("reboot"))
        .policy(0)
        .at(15, new UserAction.RemoveNode("n0"));
  }

  static ScenarioBuilder controlPlaneUnderALargeBudget() {
    ScenarioBuilder builder =
        nodes(3)
            .interrupt("reboot")
            .policy(new MaintenanceSetup.MaintenancePolicyPlan("all", "", 3, 1, 0))
            .at(0, new UserAction.KillOperator(Duration.ofSeconds(5)));
    List.of("n0", "n1", "n2")
        .forEach(
            node ->
                builder.at(
                    3,
                    new UserAction.Relabel(node, "node-role.kubernetes.io/control-plane", "true")));
    return builder;
  }

  /// `beta` is still draining a node when `alpha` gets an earlier priority and `sequencing: all`.
  static ScenarioBuilder barrierAppearsDuringADrain() {
    return nodes(4)
        .sharing(1, 2, MaintenanceCalendar.ORDINARY)
        .from(0, new Fault.SlowShutdown("web"))
        .at(0, new UserAction.Disable("alpha", true))
        .at(0, new UserAction.KillOperator(Duration.ofSeconds(10)))
        .at(35, new UserAction.SetPriorityAndSequencing("alpha", 10, "all"))
        .at(35, new UserAction.Disable("alpha", false));
  }
}
