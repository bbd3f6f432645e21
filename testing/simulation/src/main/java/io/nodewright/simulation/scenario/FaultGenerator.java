package io.nodewright.simulation.scenario;

import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.simulation.random.SeededRandom;
import io.nodewright.simulation.scenario.Fault.StepFailure;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

final class FaultGenerator {

  private static final List<String> WATCHED =
      List.of("", "Node", "NodeWright", "Job", "Job", "Pod", "ConfigMap", "DeploymentPolicy");
  private static final List<String> WRITTEN = List.of("Node", "NodeWright", "Job", "ConfigMap");
  private static final List<String> REFUSALS =
      List.of("OutOfcpu", "OutOfmemory", "OutOfpods", "UnexpectedAdmissionError");
  private static final List<String> STAGES =
      List.of("", "apply", "apply", "config", "upgrade", "uninstall");

  private static final List<StepFailure> OF_STAGES =
      List.of(
          StepFailure.WORK_FAILS,
          StepFailure.CHECK_FAILS,
          StepFailure.COPY_FAILS,
          StepFailure.HANGS,
          StepFailure.OUT_OF_MEMORY,
          StepFailure.KILLED_AFTER_WORK);

  private final SeededRandom random;
  private final Scenario of;

  FaultGenerator(SeededRandom random, Scenario of) {
    this.random = random;
    this.of = of;
  }

  Fault fault(int number) {
    return switch (random.roll(4, "family", number)) {
      case 0 -> requests(number);
      case 1 -> watches(number);
      case 2 -> pods(number);
      default -> steps(number);
    };
  }

  private Fault requests(int number) {
    return switch (random.roll(7, "requests", number)) {
      case 0 -> new Fault.SlowApi(millis(number, 3_000));
      case 1 ->
          new Fault.ApiErrors(
              share(number), List.of(429, 500, 503).get(random.roll(3, "code", number)));
      case 2 -> new Fault.Outage();
      case 3, 4 -> new Fault.LostResponses(share(number));
      case 5 -> new Fault.LostRequests(share(number));
      default -> {
        String kind = random.pick(WRITTEN, "kind", number);
        yield new Fault.Conflicts(kind, kind.equals("Node") ? node(number) : "", share(number));
      }
    };
  }

  private Fault watches(int number) {
    String kind = random.pick(WATCHED, "kind", number);
    return switch (random.roll(5, "watches", number)) {
      case 0, 1 -> new Fault.LateWatches(kind, millis(number, 6_000));
      case 2 -> new Fault.MergedWatches(kind, millis(number, 3_000));
      case 3 -> new Fault.RedeliveredWatches(kind, millis(number, 3_000));
      default ->
          new Fault.BrokenWatches(
              kind, 0.05, millis(number, 5_000), random.roll(3, "empty", number) == 0);
    };
  }

  private Fault pods(int number) {
    String node = random.roll(3, "every node", number) == 0 ? "" : node(number);
    return switch (random.roll(6, "pods", number)) {
      case 0, 1 ->
          new Fault.KubeletRejectsPods(
              node, share(number), random.pick(REFUSALS, "reason", number));
      case 2 -> new Fault.PodsNeverAcknowledged(node, share(number));
      case 3 -> new Fault.PodsStuckTerminating(node);
      case 4 -> new Fault.PodsForbidden();
      default ->
          new Fault.ImageMissing(
              List.of("example/", "agent", "bolt", "other").get(random.roll(4, "image", number)));
    };
  }

  private Fault steps(int number) {
    if (random.roll(6, "slow", number) == 0) {
      return new Fault.SlowSteps(
          random.roll(2, "every node", number) == 0 ? "" : node(number), millis(number, 40_000));
    }
    NodeWright nodeWright = random.pick(of.nodeWrights(), "of nodewright", number);
    List<String> names =
        List.copyOf(Objects.requireNonNull(nodeWright.getSpec().packages()).keySet());
    return new Fault.FailingSteps(
        nodeWright.getMetadata().getName(),
        random.pick(names, "of package", number),
        random.pick(STAGES, "stage", number),
        random.roll(2, "every node", number) == 0 ? "" : node(number),
        List.of(1, 2, 3, 1_000).get(random.roll(4, "times", number)),
        random.pick(OF_STAGES, "how", number));
  }

  private String node(int number) {
    return random.pick(of.nodes(), "of node", number).name();
  }

  private double share(int number) {
    return List.of(0.1, 0.3, 0.7, 1.0).get(random.roll(4, "share", number));
  }

  private Duration millis(int number, int most) {
    return Duration.ofMillis(10 + random.roll(most, "millis", number));
  }
}
