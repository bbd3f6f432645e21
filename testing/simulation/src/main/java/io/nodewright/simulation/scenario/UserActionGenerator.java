package io.nodewright.simulation.scenario;

import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.simulation.random.SeededRandom;
import java.time.Duration;
import java.util.List;

/// Generates random user actions. A temporary action is paired with a later one that undoes it.
final class UserActionGenerator {

  private static final List<String> VERSIONS =
      List.of("0.9.0", "1.0.0", "1.0.1", "1.1.0", "2.0.0", "2.0.0-rc.1");
  private static final List<String> STAGES = List.of("", "", "apply", "config");
  private static final List<String> JOB_STAGES = List.of("apply", "config", "upgrade", "uninstall");
  private static final List<String> BAD_RECORDS =
      List.of("{not-json", "[]", "", "{\"aide|1.0.0\":{\"name\":\"aide\"}}");

  private final SeededRandom random;
  private final Scenario of;

  UserActionGenerator(SeededRandom random, Scenario of) {
    this.random = random;
    this.of = of;
  }

  /// One action, or a pair of related ones.
  ///
  /// @param number the index of this action or pair, which seeds its random choices
  List<ScheduledAction> actions(int number, Duration at) {
    return switch (random.roll(10, "family", number)) {
      case 0, 1, 2 -> specs(number, at);
      case 3 -> lifecycle(number, at);
      case 4 -> commands(number, at);
      case 5, 6 -> nodes(number, at);
      case 7 -> records(number, at);
      case 8 -> objects(number, at);
      default -> processes(number, at);
    };
  }

  private List<ScheduledAction> specs(int number, Duration at) {
    String nodeWright = nodeWright(number);
    String name = name(number, nodeWright);
    return switch (random.roll(9, "spec", number)) {
      case 0, 1 ->
          one(
              at,
              new UserAction.ChangeVersion(
                  nodeWright, name, random.pick(VERSIONS, "version", number)));
      case 2, 3 ->
          one(
              at,
              new UserAction.ChangeConfig(
                  nodeWright,
                  name,
                  random.roll(3, "key", number) == 0 ? "b.conf" : "a.conf",
                  random.roll(4, "no text", number) == 0 ? "" : "text " + number));
      case 4 -> one(at, new UserAction.ChangeEnv(nodeWright, name, "value " + number));
      case 5 -> one(at, new UserAction.ChangeImage(nodeWright, name, "example/other" + number % 2));
      case 6 ->
          one(at, new UserAction.ChangeAgentImage(nodeWright, name, "example/agent:8." + number));
      case 7 ->
          List.of(
              new ScheduledAction(at, new UserAction.RemovePackage(nodeWright, name)),
              new ScheduledAction(
                  later(number, at, 90), new UserAction.AddPackage(nodeWright, name)));
      default ->
          random.roll(3, "cancel", number) == 0
              ? one(at, new UserAction.SetUninstall(nodeWright, name, true))
              : List.of(
                  new ScheduledAction(at, new UserAction.SetUninstall(nodeWright, name, true)),
                  new ScheduledAction(
                      later(number, at, 30), new UserAction.SetUninstall(nodeWright, name, false)));
    };
  }

  private List<ScheduledAction> lifecycle(int number, Duration at) {
    String nodeWright = nodeWright(number);
    return switch (random.roll(6, "life", number)) {
      case 0 -> one(at, new UserAction.DeleteNodeWright(nodeWright));
      case 1 ->
          List.of(
              new ScheduledAction(at, new UserAction.DeleteNodeWright(nodeWright)),
              new ScheduledAction(
                  later(number, at, 60), new UserAction.CreateNodeWright(nodeWright)));
      case 2, 3 ->
          List.of(
              new ScheduledAction(at, new UserAction.Pause(nodeWright, true)),
              new ScheduledAction(later(number, at, 60), new UserAction.Pause(nodeWright, false)));
      case 4 ->
          List.of(
              new ScheduledAction(at, new UserAction.Disable(nodeWright, true)),
              new ScheduledAction(
                  later(number, at, 60), new UserAction.Disable(nodeWright, false)));
      default ->
          List.of(
              new ScheduledAction(at, new UserAction.DeletePolicy(FleetGenerator.POLICY)),
              new ScheduledAction(
                  later(number, at, 60), new UserAction.CreatePolicy(FleetGenerator.POLICY)));
    };
  }

  private List<ScheduledAction> commands(int number, Duration at) {
    String nodeWright = nodeWright(number);
    return switch (random.roll(5, "command", number)) {
      case 0 -> one(at, new UserAction.Reset(nodeWright, ""));
      case 1 -> one(at, new UserAction.Reset(nodeWright, node(number)));
      case 2 -> one(at, new UserAction.ResetBatches(nodeWright));
      default ->
          one(
              at,
              new UserAction.Rerun(
                  nodeWright,
                  name(number, nodeWright),
                  random.pick(STAGES, "stage", number),
                  node(number)));
    };
  }

  private List<ScheduledAction> nodes(int number, Duration at) {
    String node = node(number);
    Duration later = later(number, at, 60);
    return switch (random.roll(13, "node", number)) {
      case 0 -> one(at, new UserAction.AddNode("x" + number));
      case 1 -> one(at, new UserAction.RemoveNode(node));
      case 2, 3 -> one(at, new UserAction.RecreateNode(node, seconds(number, 60)));
      case 4 ->
          List.of(
              new ScheduledAction(at, new UserAction.Relabel(node, "zone", "north")),
              new ScheduledAction(later, new UserAction.Relabel(node, "zone", "east")));
      case 5 ->
          List.of(
              new ScheduledAction(at, new UserAction.Taint(node, true)),
              new ScheduledAction(later, new UserAction.Taint(node, false)));
      case 6 ->
          List.of(
              new ScheduledAction(at, new UserAction.Cordon(node, true)),
              new ScheduledAction(later, new UserAction.Cordon(node, false)));
      case 7, 8 ->
          List.of(
              new ScheduledAction(at, new UserAction.Ignore(node, true)),
              new ScheduledAction(later, new UserAction.Ignore(node, false)));
      case 9, 10 -> one(at, new UserAction.Reboot(node, seconds(number, 90)));
      case 11 ->
          random.roll(2, "back", number) == 0
              ? one(at, new UserAction.PowerOff(node))
              : List.of(
                  new ScheduledAction(at, new UserAction.PowerOff(node)),
                  new ScheduledAction(later, new UserAction.PowerOn(node)));
      default -> one(at, new UserAction.RestartKubelet(node, seconds(number, 20)));
    };
  }

  private List<ScheduledAction> records(int number, Duration at) {
    String nodeWright = nodeWright(number);
    String node = node(number);
    return List.of(
        new ScheduledAction(
            at,
            new UserAction.CorruptRecord(
                node, nodeWright, random.pick(BAD_RECORDS, "text", number))),
        new ScheduledAction(later(number, at, 60), new UserAction.RepairRecord(node, nodeWright)));
  }

  private List<ScheduledAction> objects(int number, Duration at) {
    String nodeWright = nodeWright(number);
    String node = node(number);
    return switch (random.roll(9, "object", number)) {
      case 0, 1 -> one(at, new UserAction.DeleteJob(node, nodeWright));
      case 2 -> one(at, new UserAction.SuspendJob(node, nodeWright));
      case 3 -> one(at, new UserAction.RemoveStateRecordedAnnotation(node, nodeWright));
      case 4 -> one(at, new UserAction.DeletePod(node, nodeWright));
      case 5 -> one(at, new UserAction.EvictPod(node, nodeWright));
      case 6 -> one(at, new UserAction.DeleteConfigMap(nodeWright, name(number, nodeWright)));
      case 7 -> one(at, new UserAction.EditConfigMap(nodeWright, name(number, nodeWright)));
      default ->
          List.of(
              new ScheduledAction(
                  at,
                  new UserAction.CreateNameClashingJob(
                      nodeWright,
                      name(number, nodeWright),
                      random.pick(JOB_STAGES, "stage", number),
                      node)),
              new ScheduledAction(later(number, at, 60), new UserAction.DeleteNameClashingJobs()));
    };
  }

  private List<ScheduledAction> processes(int number, Duration at) {
    return switch (random.roll(6, "process", number)) {
      case 0, 1, 2 -> one(at, new UserAction.KillOperator(seconds(number, 30)));
      case 3 ->
          one(
              at,
              new UserAction.LeaderTakeover(
                  seconds(number, 10),
                  Duration.ofMillis(random.roll(8_000, "overlap", number)),
                  random.roll(2, "stands still", number) == 0
                      ? Duration.ZERO
                      : Duration.ofMillis(500 + random.roll(20_000, "standstill", number))));
      case 4 ->
          List.of(
              new ScheduledAction(
                  at,
                  new UserAction.ShiftClock(
                      Duration.ofSeconds(random.roll(240, "shift", number) - 120L))),
              new ScheduledAction(later(number, at, 90), new UserAction.ShiftClock(Duration.ZERO)));
      default ->
          one(
              at,
              new UserAction.BreakWatches(
                  Duration.ofMillis(50 + random.roll(5_000, "until", number)),
                  random.roll(2, "empty", number) == 0));
    };
  }

  private static List<ScheduledAction> one(Duration at, UserAction action) {
    return List.of(new ScheduledAction(at, action));
  }

  private Duration later(int number, Duration at, int mostSeconds) {
    Duration later = at.plus(seconds(number, mostSeconds));
    return later.compareTo(of.faultsEnd()) > 0 ? of.faultsEnd() : later;
  }

  private Duration seconds(int number, int most) {
    return Duration.ofMillis(200 + random.roll(most * 1_000, "seconds", number));
  }

  private String node(int number) {
    return random.pick(of.nodes(), "of node", number).name();
  }

  private String nodeWright(int number) {
    return random.pick(of.nodeWrights(), "of nodewright", number).getMetadata().getName();
  }

  private String name(int number, String nodeWright) {
    List<String> names =
        of.nodeWrights().stream()
            .filter(each -> each.getMetadata().getName().equals(nodeWright))
            .flatMap(UserActionGenerator::names)
            .toList();
    return random.pick(names, "of package", number);
  }

  private static java.util.stream.Stream<String> names(NodeWright nodeWright) {
    return java.util.Objects.requireNonNull(nodeWright.getSpec().packages()).keySet().stream();
  }

  record ScheduledAction(Duration at, UserAction action) {}
}
