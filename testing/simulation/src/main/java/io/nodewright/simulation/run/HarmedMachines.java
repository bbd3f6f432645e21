package io.nodewright.simulation.run;

import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.simulation.node.Host;
import io.nodewright.simulation.node.Machine;
import io.nodewright.simulation.scenario.Disturbance;
import io.nodewright.simulation.scenario.Fault;
import io.nodewright.simulation.scenario.UserAction;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Applies each [Fault.HarmfulConfig] to the machines that run it, and replaces them as a cloud's
/// node auto-repair does.
final class HarmedMachines {

  private final SimulatedSystem system;
  private final Map<Machine, Host.PackageInstallKey> harmed = new HashMap<>();

  HarmedMachines(SimulatedSystem system) {
    this.system = system;
  }

  void ran(Machine machine, Host.Milestone milestone, Host.StageRun run) {
    if (milestone != Host.Milestone.WORKED || run.stage() != Stage.CONFIG) {
      return;
    }
    Duration now = Duration.between(system.scenario().begin(), run.at());
    for (Disturbance each : system.scenario().disturbances()) {
      if (each instanceof Disturbance.FaultWindow window
          && window.fault() instanceof Fault.HarmfulConfig fault
          && window.covers(now)) {
        if (!run.config().containsValue(fault.text())) {
          heal(machine, run.installation());
        } else if (harmed.putIfAbsent(machine, run.installation()) == null) {
          harm(machine, fault);
        }
      }
    }
  }

  /// Ends all harm. The users' own recovery then starts the machines and removes their labels.
  void recover() {
    harmed.keySet().forEach(machine -> machine.setBootable(true));
    harmed.clear();
  }

  private void heal(Machine machine, Host.PackageInstallKey installation) {
    if (harmed.remove(machine, installation)) {
      machine.setBootable(true);
      system.users().perform(new UserAction.FailHealthCheck(machine.name(), false));
    }
  }

  private void harm(Machine machine, Fault.HarmfulConfig fault) {
    String node = machine.name();
    system.counts().fired("host harmed");
    switch (fault.harm()) {
      case FAILING_STAGE -> {}
      case FAILING_HEALTH_CHECK ->
          ifStillHarmed(
              machine,
              fault.showsAfter(),
              () -> system.users().perform(new UserAction.FailHealthCheck(node, true)));
      case DEAD_KUBELET ->
          ifStillHarmed(
              machine,
              fault.showsAfter(),
              () -> {
                machine.setBootable(false);
                machine.kubelet().stop(false);
              });
      case NO_BOOT -> machine.setBootable(false);
    }
    if (fault.replacedAfter().isPositive()) {
      ifStillHarmed(
          machine,
          fault.replacedAfter(),
          () -> system.users().perform(new UserAction.RecreateNode(node, Duration.ofSeconds(30))));
    }
  }

  private void ifStillHarmed(Machine machine, Duration after, Runnable effect) {
    system
        .queue()
        .after(
            after,
            "harm",
            () -> {
              if (harmed.containsKey(machine)
                  && system.cluster().machines().containsValue(machine)) {
                effect.run();
              }
            });
  }
}
