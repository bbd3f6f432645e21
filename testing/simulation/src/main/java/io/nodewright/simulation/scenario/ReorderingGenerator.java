package io.nodewright.simulation.scenario;

import io.nodewright.simulation.random.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Adds to a scenario of any kind what can make a cache differ from the API server: responses and
/// watches that overtake each other, and objects that are re-created under the same name. A few
/// scenarios also get a fault that lasts long enough to be reported as a stall.
final class ReorderingGenerator {

  /// One in this many scenarios is extended.
  private static final int EXTENDED = 2;

  /// One in this many extended scenarios gets a long fault.
  private static final int STALLED = 10;

  private static final Duration LONG_FAULT = Duration.ofMinutes(14);

  /// The kinds that users replace. The operator itself re-creates Jobs under the same name.
  private static final List<String> REPLACED =
      List.of("ConfigMap", "ControllerRevision", "DeploymentPolicy", "MaintenancePolicy");

  private final SeededRandom random;
  private final Scenario base;
  private final List<Disturbance> all;

  private ReorderingGenerator(Scenario base) {
    this.random = new SeededRandom(base.seed()).part("reorderings");
    this.base = base;
    this.all = new ArrayList<>(base.disturbances());
  }

  static Scenario extend(Scenario base) {
    return new ReorderingGenerator(base).scenario();
  }

  private Scenario scenario() {
    if (random.roll(EXTENDED, "has") != 0) {
      return base;
    }
    reorder();
    if (base.has(Fault.HarmfulConfig.class)) {
      return withAll(base.faultsEnd()); // re-creating the NodeWright would start another rollout
    }
    for (int i = random.roll(3, "re-creations"); i > 0; i--) {
      all.add(
          new Disturbance.TimedAction(
              Disturbance.nextId(all),
              random.between(Duration.ofSeconds(1), base.faultsEnd(), "at", i),
              recreation(i)));
    }
    Duration end = base.faultsEnd();
    // A MaintenancePolicy's windows are laid out for the original length.
    if (base.maintenance().limits().isEmpty() && random.roll(STALLED, "stalls") == 0) {
      end = end.plus(LONG_FAULT);
      fault(random.between(Duration.ZERO, Duration.ofSeconds(40), "stall"), end, longFault());
    }
    return withAll(end);
  }

  private Scenario withAll(Duration end) {
    all.sort(Comparator.comparing(Disturbance::from).thenComparingInt(Disturbance::id));
    return base.with(all, end);
  }

  private void reorder() {
    fault(Duration.ZERO, base.faultsEnd(), new Fault.SlowResponses(delay("responses")));
    if (random.roll(2, "late watches") == 0) {
      fault(Duration.ZERO, base.faultsEnd(), new Fault.LateWatches("", delay("watches")));
    }
    if (random.roll(8, "lost deletions") == 0) {
      fault(Duration.ZERO, base.faultsEnd(), new Fault.LostJobDeletions());
    }
  }

  private Duration delay(String key) {
    return Duration.ofMillis(random.pick(List.of(50, 300, 1_000), key));
  }

  private UserAction recreation(int number) {
    String nodeWright =
        random.pick(base.nodeWrights(), "of nodewright", number).getMetadata().getName();
    return switch (random.roll(8, "kind", number)) {
      case 0, 1 -> new UserAction.RecreateNodeWright(nodeWright);
      case 2 -> new UserAction.RecreateNode(node(number), Duration.ZERO);
      case 3 -> new UserAction.DeleteJob(node(number), nodeWright);
      default -> new UserAction.ReplaceAll(random.pick(REPLACED, "replaced", number));
    };
  }

  private Fault longFault() {
    return switch (random.roll(4, "long fault")) {
      case 0 -> new Fault.Conflicts("Node", node(0), 1);
      case 1 -> new Fault.Conflicts("Job", "", 1);
      case 2 -> new Fault.Conflicts("ConfigMap", "", 1);
      default -> new Fault.PodsStuckTerminating("");
    };
  }

  private String node(int number) {
    return random.pick(base.nodes(), "of node", number).name();
  }

  private void fault(Duration from, Duration to, Fault fault) {
    all.add(new Disturbance.FaultWindow(Disturbance.nextId(all), from, to, fault));
  }
}
