package io.nodewright.simulation.scenario;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.nodewright.api.v1alpha1.DefaultCompartment;
import io.nodewright.api.v1alpha1.DeploymentPolicy;
import io.nodewright.api.v1alpha1.DeploymentPolicySpec;
import io.nodewright.api.v1alpha1.FixedStrategy;
import io.nodewright.api.v1alpha1.InterruptionBudget;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.v1alpha1.PolicyBudget;
import io.nodewright.api.v1alpha1.PolicyStrategy;
import io.nodewright.api.v1alpha1.RolloutOptions;
import io.nodewright.simulation.controller.Workload;
import io.nodewright.simulation.random.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Adds a NodeWright with `pauseAt` or `onFailure`, which rolls out a change that harms every host.
/// The harm always shows within the soak, so no node can pass. The scenario's other disturbances
/// are postponed until that change.
final class HarmGenerator {

  private static final String NODEWRIGHT = "omega";
  private static final String PACKAGE = "tuning";
  private static final String FIRST = "initial";
  private static final int SOAK_SECONDS = 120;

  /// How the harmful config reaches the hosts.
  private enum Delivery {
    EDIT,
    /// The config that they have turns harmful, as a repository does, and they drift.
    REPAIR,
    /// The config worked on one staging node, and harms the others.
    WIDER_SELECTOR
  }

  private final SeededRandom random;
  private final Scenario base;
  private final Delivery delivery;
  private final Fault.Harm harm;
  private final List<Scenario.NodePlan> nodes;
  private final List<Disturbance> all = new ArrayList<>();
  private final Duration start;
  private final Duration end;
  private final boolean threshold;

  HarmGenerator(SeededRandom random, Scenario base) {
    this.random = random;
    this.base = base;
    delivery =
        random.roll(3, "edit") == 0
            ? Delivery.EDIT
            : random.pick(List.of(Delivery.values()), "delivery");
    harm = random.pick(List.of(Fault.Harm.values()), "harm");
    nodes =
        IntStream.range(0, Math.max(3, base.nodes().size()))
            .mapToObj(
                i ->
                    new Scenario.NodePlan(
                        i < base.nodes().size() ? base.nodes().get(i).name() : "h" + i,
                        i == 0 ? "west" : "east"))
            .toList();
    start = Duration.ofMinutes(5L * nodes.size());
    end = start.plus(Collections.max(List.of(Duration.ofMinutes(20), base.faultsEnd())));
    threshold = random.roll(4, "threshold") == 0;
  }

  Scenario scenario() {
    base.disturbances().stream().filter(each -> !curesHarm(each)).forEach(this::postpone);
    for (int minute = 1; minute < start.toMinutes(); minute++) {
      at(Duration.ofMinutes(minute), new UserAction.Approve(NODEWRIGHT));
    }
    deliver();
    if (delivery != Delivery.REPAIR && random.roll(3, "forced") == 0) {
      at(start.plusMinutes(12), new UserAction.Approve(NODEWRIGHT));
    }
    for (int i = random.roll(4, "interferences"); i > 0; i--) {
      interfere(random.part("interference " + i));
    }
    all.sort(Comparator.comparing(Disturbance::from).thenComparingInt(Disturbance::id));
    var policy =
        new MaintenanceSetup.MaintenancePolicyPlan("all", "", 3, 2, SOAK_SECONDS, true)
            .varied(random);
    boolean needsPolicy =
        harm == Fault.Harm.FAILING_HEALTH_CHECK || harm == Fault.Harm.DEAD_KUBELET;
    return new Scenario(
        base.seed(),
        new Scenario.Settings(
            1,
            Duration.ofSeconds(random.pick(List.of(120, 600), "timeout")),
            Duration.ofMinutes(5),
            Duration.ofMinutes(5),
            false),
        nodes,
        threshold ? with(base.policies(), deploymentPolicy()) : base.policies(),
        with(base.nodeWrights(), nodeWright()),
        List.of(new Workload("web", Workload.Type.REPLICAS, 4, 0, 5, false)),
        all,
        end,
        needsPolicy || !base.maintenance().limits().isEmpty() || random.roll(2, "policy") == 0
            ? new MaintenanceSetup(MaintenanceCalendar.ORDINARY, List.of(policy))
            : MaintenanceSetup.NONE);
  }

  private static <T> List<T> with(List<T> list, T last) {
    return Stream.concat(list.stream(), Stream.of(last)).toList();
  }

  /// Whether the disturbance would let a harmed node pass.
  private static boolean curesHarm(Disturbance disturbance) {
    return disturbance instanceof Disturbance.TimedAction(_, _, UserAction action)
        && (action instanceof UserAction.FailHealthCheck
            || action instanceof UserAction.RestartKubelet);
  }

  private void postpone(Disturbance disturbance) {
    all.add(
        switch (disturbance) {
          case Disturbance.TimedAction(int id, Duration from, UserAction action) ->
              new Disturbance.TimedAction(id, start.plus(from), action);
          case Disturbance.FaultWindow(int id, Duration from, Duration to, Fault fault) ->
              new Disturbance.FaultWindow(id, start.plus(from), start.plus(to), fault);
        });
  }

  private DeploymentPolicy deploymentPolicy() {
    FixedStrategy fixed = new FixedStrategy(1, 100, 1 + random.roll(2, "failures"), 100);
    DeploymentPolicy policy = new DeploymentPolicy();
    policy.getMetadata().setName(NODEWRIGHT);
    policy.setSpec(
        new DeploymentPolicySpec(
            new DefaultCompartment(
                new PolicyBudget(null, 3), new PolicyStrategy(fixed, null, null)),
            List.of(),
            true));
    return policy;
  }

  private NodeWright nodeWright() {
    PackageDraft draft = PackageDraft.of("1.0.0", "example/" + PACKAGE).configKey("a.conf", FIRST);
    if (harm == Fault.Harm.NO_BOOT || random.roll(2, "drained") == 0) {
      draft = draft.interrupt("reboot").configInterrupt("a.conf", "reboot");
    }
    if (delivery == Delivery.REPAIR) {
      draft = draft.recheck("10m", "Repair");
    }
    String onFailure = random.pick(List.of("Continue", "Stop", "Rollback"), "on failure");
    boolean pauses = onFailure.equals("Continue") || random.roll(2, "pauses") == 0;
    NodeWright nodeWright = new NodeWright();
    nodeWright.getMetadata().setName(NODEWRIGHT);
    nodeWright.setSpec(
        NodeWrightSpecs.of(
                delivery == Delivery.WIDER_SELECTOR ? "west" : "",
                0,
                "",
                false,
                delivery == Delivery.EDIT && random.roll(3, "last") == 0 ? 1_000 : 1,
                "node",
                false,
                Map.of(PACKAGE, draft.definition()))
            .toBuilder()
            .interruptionBudget(
                threshold ? null : new InterruptionBudget(null, 1 + random.roll(2, "budget")))
            .deploymentPolicy(threshold ? NODEWRIGHT : null)
            .rollout(
                new RolloutOptions(
                    pauses
                        ? IntStream.rangeClosed(1 + random.roll(2, "step"), 2)
                            .mapToObj(IntOrString::new)
                            .toList()
                        : List.of(),
                    onFailure,
                    null))
            .build());
    return nodeWright;
  }

  private void deliver() {
    String text = delivery == Delivery.EDIT ? "harmful" : FIRST;
    fault(
        new Fault.HarmfulConfig(
            text,
            harm,
            Duration.ofSeconds(random.pick(List.of(0, 10, 50), "shows")),
            Duration.ofMinutes(random.pick(List.of(0, 3, 8), "replaced"))));
    if (harm == Fault.Harm.FAILING_STAGE) {
      fault(
          new Fault.FailingSteps(
              NODEWRIGHT, PACKAGE, "config", "", 1_000, Fault.StepFailure.CHECK_FAILS));
    }
    switch (delivery) {
      case EDIT -> at(start, new UserAction.ChangeConfig(NODEWRIGHT, PACKAGE, "a.conf", text));
      case REPAIR ->
          nodes.forEach(
              node -> at(start, new UserAction.EditHost(node.name(), NODEWRIGHT, PACKAGE)));
      case WIDER_SELECTOR -> at(start, new UserAction.SelectAllNodes(NODEWRIGHT));
    }
  }

  private void interfere(SeededRandom draw) {
    Duration time =
        draw.between(start, start.plusMinutes(draw.pick(List.of(1, 10), "within")), "at");
    String node = draw.pick(nodes, "node").name();
    switch (draw.roll(6, "kind")) {
      case 0 -> at(time, new UserAction.WipeStatus(NODEWRIGHT));
      case 1 ->
          at(
              time,
              new UserAction.KillOperator(
                  draw.between(Duration.ofSeconds(1), Duration.ofMinutes(5), "down")));
      case 2 ->
          at(
              time,
              new UserAction.LeaderTakeover(
                  Duration.ofSeconds(1), Duration.ofSeconds(2), Duration.ZERO));
      case 3 -> at(time, new UserAction.BreakWatches(Duration.ofSeconds(5), true));
      case 4 -> at(time, new UserAction.WipePolicyStatus("all"));
      default -> { // a spot preemption, with the usual notice
        at(time, new UserAction.TaintForRemoval(node));
        at(time.plusSeconds(30), new UserAction.RemoveNode(node));
      }
    }
  }

  private void fault(Fault fault) {
    all.add(new Disturbance.FaultWindow(Disturbance.nextId(all), start, end, fault));
  }

  private void at(Duration time, UserAction action) {
    all.add(new Disturbance.TimedAction(Disturbance.nextId(all), time, action));
  }
}
