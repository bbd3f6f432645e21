package io.nodewright.simulation.scenario;

import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.InterruptDefinition;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.v1alpha1.NodeWrightSpec;
import io.nodewright.api.v1alpha1.PackageDefinition;
import io.nodewright.simulation.fault.Activation;
import io.nodewright.simulation.node.InspectionPod;
import io.nodewright.simulation.random.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/// Adds `preflight`, `when: Required` and `recheck` to a scenario, along with hand edits, `verify`
/// requests and the faults that inspections must survive.
final class InspectionGenerator {

  private static final List<String> INSPECTIONS =
      List.of("preflight", "needs-interrupt", "still-needs-interrupt", "recheck");
  private static final List<Fault.StepFailure> FAILURES =
      List.of(
          Fault.StepFailure.WORK_FAILS,
          Fault.StepFailure.COPY_FAILS,
          Fault.StepFailure.HANGS,
          Fault.StepFailure.OUT_OF_MEMORY);

  private final SeededRandom random;
  private final Scenario base;
  private final List<Disturbance> all;
  private final Duration end;
  private int draws;

  InspectionGenerator(SeededRandom random, Scenario base) {
    this.random = random;
    this.base = base;
    this.all = new ArrayList<>(base.disturbances());
    // Drift needs time: a rollout must complete, and a check must come due.
    this.end = base.faultsEnd().plusSeconds(random.roll(300, "longer"));
  }

  Scenario scenario() {
    List<NodeWright> nodeWrights = base.nodeWrights().stream().map(this::inspected).toList();
    for (Scenario.NodePlan node : base.nodes()) {
      at(
          Duration.ZERO,
          new UserAction.SetActivation(
              node.name(), roll(4) == 0 ? Activation.LIVE : pick(List.of(Activation.values()))));
    }
    for (int count = 1 + roll(6); count > 0; count--) {
      NodeWright chosen = pick(nodeWrights);
      disturb(
          chosen.getMetadata().getName(),
          pick(List.copyOf(new TreeSet<>(NullDefaults.map(chosen.getSpec().packages()).keySet()))));
    }
    all.sort(Comparator.comparing(Disturbance::from).thenComparingInt(Disturbance::id));
    return new Scenario(
        base.seed(),
        base.settings(),
        base.nodes(),
        base.policies(),
        nodeWrights,
        base.workloads(),
        all,
        end,
        base.maintenance());
  }

  private NodeWright inspected(NodeWright from) {
    NodeWrightSpec spec =
        NodeWrightSpecs.withPackages(
            from.getSpec(),
            packages -> {
              packages.replaceAll(
                  (name, each) -> inspected(from.getMetadata().getName(), name, each));
              return packages;
            });
    NodeWright to = new NodeWright();
    to.setMetadata(from.getMetadata());
    to.setSpec(roll(2) == 0 ? NodeWrightSpecs.withPreflight(spec) : spec);
    return to;
  }

  private PackageDefinition inspected(String nodeWright, String name, PackageDefinition from) {
    PackageDraft draft = PackageDraft.of(from);
    switch (roll(8)) {
      case 0 -> {}
      case 1 -> draft.optionalInterrupt();
      case 2 -> draft.optionalConfigInterrupts();
      default -> draft.optionalInterrupt().optionalConfigInterrupts();
    }
    if (random.roll(2, "judges uninstall", nodeWright, name) == 0) {
      draft.env(InspectionPod.JUDGES_UNINSTALL);
    }
    if (random.roll(2, "library", nodeWright, name) == 0) {
      draft.fromLibrary();
    }
    InterruptDefinition own = from.interrupt();
    boolean updates =
        own != null
            && "reboot".equals(own.type())
            && random.roll(2, "updates", nodeWright, name) == 0;
    if (updates) {
      draft.optionalInterrupt().optionalConfigInterrupts().env(InspectionPod.REPORTS_UPDATES);
    }
    if (roll(3) == 0 || updates) {
      // Runs that wait hours for a window would spend most of their time on rechecks.
      boolean waits = base.maintenance().night() != MaintenanceCalendar.ORDINARY;
      draft.recheck(
          waits ? "20m" : pick(List.of("1m", "3m")),
          roll(4) == 0 && !updates ? "Report" : "Repair");
      for (int rounds = 1 + roll(3); rounds > 0; rounds--) {
        drift(nodeWright, name);
      }
    }
    return (roll(16) == 0 ? draft.agentImage(InspectionPod.EARLIER_AGENT) : draft).definition();
  }

  private void drift(String nodeWright, String name) {
    Duration time = after(end.dividedBy(4));
    for (int hosts = 1 + roll(4); hosts > 0; hosts--) {
      at(time, new UserAction.EditHost(node(), nodeWright, name));
    }
    if (roll(2) == 0) {
      at(time, new UserAction.Verify(nodeWright, ""));
    }
  }

  private void disturb(String nodeWright, String name) {
    Duration time = after(Duration.ZERO);
    String someNodes = roll(2) == 0 ? "" : node();
    switch (roll(12)) {
      case 0 -> drift(nodeWright, name);
      case 1 -> at(time, new UserAction.Verify(nodeWright, someNodes));
      case 2 -> from(time.dividedBy(4), new Fault.ImageMissing("")); // a registry outage
      case 3 -> {
        at(time, new UserAction.ChangeImage(nodeWright, name, "example/mistyped-" + name));
        from(time, new Fault.ImageMissing("mistyped"));
      }
      case 4 ->
          from(time.dividedBy(4), new Fault.InspectionErrors(someNodes, pick(List.of(0.3, 1.0))));
      case 5 ->
          from(
              Duration.ZERO,
              new Fault.FailingSteps(
                  nodeWright, name, pick(INSPECTIONS), someNodes, 1 + roll(2), pick(FAILURES)));
      case 6 -> at(time.dividedBy(4), new UserAction.ChangeEnv(nodeWright, name, "edit " + draws));
      case 7 -> at(time, new UserAction.KillOperator(Duration.ofSeconds(1 + roll(20))));
      case 8 -> at(time, new UserAction.WipeStatus(nodeWright));
      case 9 -> {
        at(time, new UserAction.Pause(nodeWright, true));
        at(after(time), new UserAction.Pause(nodeWright, false));
      }
      case 10 -> at(time, new UserAction.Ignore(node(), true));
      default -> at(time, new UserAction.ChangeConfig(nodeWright, name, "a.conf", "late " + draws));
    }
  }

  private void at(Duration time, UserAction action) {
    all.add(new Disturbance.TimedAction(Disturbance.nextId(all), time, action));
  }

  private void from(Duration time, Fault fault) {
    all.add(new Disturbance.FaultWindow(Disturbance.nextId(all), time, after(time), fault));
  }

  private Duration after(Duration time) {
    return random.between(time, end, "draw", draws++);
  }

  private String node() {
    return pick(base.nodes()).name();
  }

  private int roll(int range) {
    return random.roll(range, "draw", draws++);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(roll(choices.size()));
  }
}
