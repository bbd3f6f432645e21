package io.nodewright.simulation.scenario;

import io.nodewright.simulation.random.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Generates user actions and faults that together cause a race, but would rarely coincide by
/// chance. Each combination tests one of the operator's safeguards.
final class RaceGenerator {

  private static final Duration SLOW = Duration.ofSeconds(3);
  private static final Duration LATE = Duration.ofSeconds(6);
  private static final int KINDS = 8;

  private final SeededRandom random;
  private final Scenario of;
  private final Duration at;
  private final Duration end;
  private final List<Disturbance> race = new ArrayList<>();
  private final int firstId;

  RaceGenerator(SeededRandom random, Scenario of, int firstId) {
    this.random = random;
    this.of = of;
    this.firstId = firstId;
    this.at = random.between(Duration.ofSeconds(1), Duration.ofSeconds(50), "at");
    this.end =
        earlier(at.plus(random.between(Duration.ofSeconds(15), LATE.multipliedBy(9), "lasts")));
  }

  List<Disturbance> race() {
    switch (random.roll(KINDS, "kind")) {
      case 0 -> lateLeader();
      case 1 -> unseenWrites();
      case 2 -> newNode();
      case 3 -> editedRecord();
      case 4 -> stuckAttempt();
      case 5 -> editedStatus();
      case 6 -> deletedDuringRollout();
      default -> deletedJobs();
    }
    return List.copyOf(race);
  }

  /// Freezes the leader, so that its requests arrive after a new leader has taken over. One of them
  /// may delete a Job that the new leader has re-created.
  private void lateLeader() {
    during(new Fault.SlowApi(SLOW));
    during(new Fault.SlowSteps("", Duration.ofSeconds(10)));
    for (int i = 0; i < 3; i++) {
      act(i, new UserAction.ChangeEnv(nodeWright(i), packageOf(i), "late " + i));
    }
    act(
        1,
        new UserAction.LeaderTakeover(
            Duration.ofSeconds(1),
            Duration.ofMillis(random.roll(8_000, "overlap")),
            Duration.ofMillis(500 + random.roll(20_000, "standstill"))));
  }

  /// Writes are stored but their responses are lost, and their watch events arrive late.
  private void unseenWrites() {
    during(new Fault.LostResponses(0.7));
    during(new Fault.LateWatches("", Duration.ofSeconds(30)));
  }

  /// Replaces Nodes, so that a write meant for the old Node reaches a new one with the same name.
  private void newNode() {
    during(new Fault.SlowApi(SLOW));
    during(new Fault.LateWatches("Node", LATE));
    for (int i = 0; i < 4; i++) {
      act(
          3 * i,
          new UserAction.RecreateNode(
              node(i), Duration.ofMillis(200 + random.roll(800, "gone", i))));
    }
  }

  /// Users edit a node's state while the operator's writes to it are in flight.
  private void editedRecord() {
    during(new Fault.SlowApi(SLOW));
    during(new Fault.LateWatches("Node", LATE));
    for (int i = 0; i < 3; i++) {
      act(4 * i, new UserAction.Reset(nodeWright(i), node(i)));
      act(4 * i + 2, new UserAction.Rerun(nodeWright(i), packageOf(i), "", node(i)));
    }
  }

  /// Stages restart while their old Pods are stuck terminating. Meanwhile, an injected fault makes
  /// the operator's Pod list come back empty, or a user deletes a Job.
  private void stuckAttempt() {
    during(new Fault.PodsStuckTerminating(""));
    during(new Fault.SlowSteps("", Duration.ofSeconds(30)));
    during(new Fault.BrokenWatches("Pod", 0.2, Duration.ofSeconds(1), true));
    act(6, new UserAction.DeleteJob(node(0), nodeWright(0)));
    for (int i = 0; i < 3; i++) {
      act(5 * i, new UserAction.ChangeEnv(nodeWright(i), packageOf(i), "storm " + i));
      act(5 * i + 2, new UserAction.Rerun(nodeWright(i), packageOf(i), "", node(i)));
    }
  }

  /// Users edit statuses and specs while the operator's status writes are in flight.
  private void editedStatus() {
    during(new Fault.SlowApi(SLOW));
    for (int i = 0; i < 3; i++) {
      act(4 * i, new UserAction.ResetBatches(nodeWright(i)));
      act(
          4 * i + 1,
          new UserAction.ChangeConfig(nodeWright(i), packageOf(i), "a.conf", "storm " + i));
      act(4 * i + 2, new UserAction.Reset(nodeWright(i), ""));
    }
  }

  /// Users delete Jobs, which are re-created while the operator's own deletions are in flight.
  private void deletedJobs() {
    during(new Fault.SlowApi(SLOW));
    during(new Fault.LateWatches("Job", LATE));
    for (int i = 0; i < 4; i++) {
      act(4 * i, new UserAction.Rerun(nodeWright(i), packageOf(i), "", node(i)));
      act(4 * i + 1, new UserAction.ChangeEnv(nodeWright(i), packageOf(i), "storm " + i));
      act(4 * i + 2, new UserAction.DeleteJob(node(i), nodeWright(i)));
    }
  }

  /// A NodeWright is deleted in mid-rollout and re-created.
  private void deletedDuringRollout() {
    during(new Fault.SlowApi(SLOW));
    during(new Fault.SlowSteps("", Duration.ofSeconds(10)));
    act(4, new UserAction.DeleteNodeWright(nodeWright(0)));
    act(20, new UserAction.CreateNodeWright(nodeWright(0)));
  }

  private void during(Fault fault) {
    race.add(new Disturbance.FaultWindow(firstId + race.size(), at, end, fault));
  }

  private void act(int seconds, UserAction action) {
    Duration when = at.plusSeconds(seconds).plusMillis(random.roll(2_000, "moment", race.size()));
    race.add(new Disturbance.TimedAction(firstId + race.size(), earlier(when), action));
  }

  private Duration earlier(Duration wanted) {
    return wanted.compareTo(of.faultsEnd()) > 0 ? of.faultsEnd() : wanted;
  }

  private String node(int number) {
    return random.pick(of.nodes(), "node", number).name();
  }

  private String nodeWright(int number) {
    return random.pick(of.nodeWrights(), "nodewright", number).getMetadata().getName();
  }

  private String packageOf(int number) {
    String nodeWright = nodeWright(number);
    List<String> names =
        of.nodeWrights().stream()
            .filter(each -> each.getMetadata().getName().equals(nodeWright))
            .flatMap(each -> Objects.requireNonNull(each.getSpec().packages()).keySet().stream())
            .toList();
    return random.pick(names, "package", number);
  }
}
