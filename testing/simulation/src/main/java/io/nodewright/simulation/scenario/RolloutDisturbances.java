package io.nodewright.simulation.scenario;

import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.simulation.random.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Generates disturbances of rollouts: randomly failing nodes and a version that fixes them,
/// policies that are edited, deleted or switched, changed priorities, and nodes that join or are
/// replaced.
final class RolloutDisturbances {

  private static final Duration FIRST = Duration.ofMillis(500);
  private static final int MAX_ACTIONS = 4;

  private final SeededRandom random;
  private final Scenario of;
  private final int firstId;
  private final List<Disturbance> all = new ArrayList<>();

  RolloutDisturbances(SeededRandom random, Scenario of, int firstId) {
    this.random = random;
    this.of = of;
    this.firstId = firstId;
  }

  List<Disturbance> all() {
    if (random.roll(5, "undisturbed") > 0) {
      failures();
      int actions = random.roll(MAX_ACTIONS, "deeds");
      for (int i = 0; i < actions; i++) {
        action(i);
      }
    }
    return List.copyOf(all);
  }

  /// Makes the first version fail on a share of the nodes. In most runs, a user later upgrades to a
  /// version that works.
  private void failures() {
    if (random.roll(2, "failures") == 0) {
      return;
    }
    NodeWright failing = random.pick(of.nodeWrights(), "failing");
    String name = failing.getMetadata().getName();
    boolean better = random.roll(3, "better") > 0;
    double share = List.of(0.2, 0.5, 1.0).get(random.roll(3, "share"));
    String version = better ? versionOf(failing) : "";
    all.add(
        new Disturbance.FaultWindow(
            id(), Duration.ZERO, of.faultsEnd(), new Fault.NodesFail(name, version, share)));
    if (better) {
      Duration at = random.between(Duration.ofSeconds(30), of.faultsEnd(), "better at");
      packagesOf(failing)
          .forEach(each -> act(at, new UserAction.ChangeVersion(name, each, "3.0.0")));
    }
    if (random.roll(3, "person resets") == 0) {
      act(
          random.between(Duration.ofSeconds(30), of.faultsEnd(), "person at"),
          new UserAction.ResetBatches(name));
    }
  }

  private void action(int number) {
    Duration at = random.between(FIRST, of.faultsEnd(), "at", number);
    String nodeWright = random.pick(of.nodeWrights(), "nodewright", number).getMetadata().getName();
    String policy = random.pick(RolloutGenerator.POLICIES, "policy", number);
    String node = random.pick(of.nodes(), "node", number).name();
    switch (random.roll(14, "deed", number)) {
      case 0, 1, 2 ->
          act(
              at,
              new UserAction.SetPolicy(
                  policy, new PolicyGenerator(random.part("edit")).spec("edit " + number)));
      case 3 -> {
        act(at, new UserAction.DeletePolicy(policy));
        act(later(number, at), new UserAction.CreatePolicy(policy));
      }
      case 4 -> act(at, new UserAction.SwitchPolicyOrBudget(nodeWright, policy, 0));
      case 5 ->
          act(
              at,
              new UserAction.SwitchPolicyOrBudget(
                  nodeWright, "", random.roll(3, "budget", number)));
      case 6 ->
          act(
              at,
              new UserAction.SetPriorityAndSequencing(
                  nodeWright,
                  List.of(10, 100, 300).get(random.roll(3, "priority", number)),
                  random.roll(2, "sequencing", number) == 0 ? "all" : "node"));
      case 7 ->
          act(
              at,
              new UserAction.SetRuntimeRequired(
                  nodeWright,
                  random.roll(3, "required", number) > 0,
                  random.roll(2, "taints", number) == 0,
                  random.roll(4, "cordons", number) == 0));
      case 8, 9 ->
          act(
              at,
              new UserAction.AddTaintedNode(
                  "j" + number,
                  random.roll(2, "joins", number) == 0 ? "east" : "west",
                  random.roll(2, "legacy", number) == 0));
      case 10 -> act(at, new UserAction.AddNode("j" + number));
      case 11 -> act(at, new UserAction.RecreateNode(node, Duration.ofSeconds(5)));
      case 12 -> act(at, new UserAction.AddRuntimeRequiredTaint(node));
      default -> act(at, new UserAction.Reboot(node, Duration.ofSeconds(20)));
    }
  }

  private void act(Duration at, UserAction action) {
    all.add(new Disturbance.TimedAction(id(), at, action));
  }

  private int id() {
    return firstId + all.size();
  }

  private Duration later(int number, Duration at) {
    Duration later =
        at.plus(random.between(Duration.ofSeconds(1), Duration.ofMinutes(1), "later", number));
    return later.compareTo(of.faultsEnd()) > 0 ? of.faultsEnd() : later;
  }

  private static List<String> packagesOf(NodeWright nodeWright) {
    return Objects.requireNonNull(nodeWright.getSpec().packages()).keySet().stream()
        .sorted()
        .toList();
  }

  private static String versionOf(NodeWright nodeWright) {
    return Objects.requireNonNull(
        Objects.requireNonNull(nodeWright.getSpec().packages())
            .values()
            .iterator()
            .next()
            .version());
  }
}
