package io.nodewright.cli.plan;

import io.nodewright.cli.explain.TimeLeft;
import io.nodewright.engine.Decision;
import io.nodewright.engine.inspection.DriftFinding;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.rollout.CompartmentSpec;
import io.nodewright.engine.rollout.Compartments;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Verdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Records what one NodeWright does during a forecast.
final class RolloutLog {
  private final NodeWrightView nodeWright;
  private final Map<String, String> compartmentOf;
  private final List<Plan.Batch> batches = new ArrayList<>();
  private final SortedMap<String, StagesAndInterrupts> work = new TreeMap<>();
  private final Map<String, List<String>> awaitingWork = new HashMap<>();
  private final WaitReasonLog drift = new WaitReasonLog();
  private boolean assumedInterrupt;
  private @Nullable TimeLeft timeLeft;
  private PublishedStatus previous = PublishedStatus.NONE;

  private record StagesAndInterrupts(
      Map<String, List<String>> stages, List<Plan.Disruption> interrupts) {}

  RolloutLog(NodeWrightView nodeWright, ClusterModel cluster) {
    this.nodeWright = nodeWright;
    SortedMap<String, Map<String, String>> labels = new TreeMap<>();
    cluster.nodes().selectedBy(nodeWright).forEach((name, node) -> labels.put(name, node.labels()));
    this.compartmentOf =
        cluster
            .policies()
            .find(nodeWright.spec().deploymentPolicy())
            .map(
                policy ->
                    new Compartments(policy.defaults(), policy.compartments())
                        .assign(labels, ByName.empty()))
            .orElse(ByName.empty());
    addBatches(nodeWright.status(), true);
  }

  /// Estimates the time left from the first decision that has wait reasons. This must happen before
  /// the forecast's stages, which take no time, are added to the nodes' history.
  void estimateAtStart(ClusterModel cluster, Decision decision, Instant now) {
    if (timeLeft == null
        && !ranStages()
        && !decision.verdicts().isEmpty()
        && decision.verdicts().stream()
            .noneMatch(wait -> wait.reason() == Verdict.Reason.CONFIG_CHANGE_OPENING)) {
      timeLeft = TimeLeft.of(cluster.snapshot(), nodeWright.name(), decision.verdicts(), now);
    }
  }

  Optional<TimeLeft.Summary> timeLeft() {
    return Optional.ofNullable(timeLeft).flatMap(TimeLeft::summary);
  }

  NodeWrightView nodeWright() {
    return nodeWright;
  }

  void statusWritten(PublishedStatus status) {
    addBatches(status, false);
  }

  void jobCompleted(JobFacts job) {
    awaitingWork.remove(job.key().node());
    StagesAndInterrupts done =
        work.computeIfAbsent(
            job.key().node(),
            _ -> new StagesAndInterrupts(new LinkedHashMap<>(), new ArrayList<>()));
    for (PackageRef ref : job.packages()) {
      done.stages()
          .computeIfAbsent(ref.shown(), _ -> new ArrayList<>())
          .add(job.key().stage().word());
    }
    if (job.run().interrupt() instanceof Interrupt.Of(var type, var services)) {
      done.interrupts()
          .add(
              new Plan.Disruption(
                  type.word(), type == Interrupt.Type.SERVICE ? services : List.of()));
    }
  }

  void driftAtStart(List<DriftFinding> findings) {
    findings.stream()
        .filter(each -> each.state().drifted())
        .forEach(each -> drift.add(nodeWright.name(), each));
  }

  List<Plan.WaitCause> drift() {
    return drift.of(nodeWright.name());
  }

  void inspected(JobKey key) {
    assumedInterrupt |= key.inspection() != Inspection.PREFLIGHT;
  }

  /// Whether an interrupt was counted that a host may not need.
  boolean assumedInterrupt() {
    return assumedInterrupt && ranStages();
  }

  /// The nodes that ran a stage.
  Set<String> nodes() {
    return work.keySet();
  }

  Stream<String> interruptedNodes() {
    return work.entrySet().stream()
        .filter(each -> !each.getValue().interrupts().isEmpty())
        .map(Map.Entry::getKey);
  }

  boolean ran(PackageRef ref) {
    String shown = ref.shown();
    return work.values().stream().anyMatch(each -> each.stages().containsKey(shown));
  }

  boolean ranStages() {
    return !work.isEmpty();
  }

  /// The batches in which a stage ran. This omits a batch whose nodes had all failed already.
  List<Plan.Batch> batches() {
    return batches.stream()
        .filter(batch -> batch.nodes().stream().anyMatch(work::containsKey))
        .toList();
  }

  /// Groups the nodes by the work that they do, largest group first.
  List<Plan.Group> groups() {
    Map<StagesAndInterrupts, List<String>> nodes = new LinkedHashMap<>();
    work.forEach((node, done) -> nodes.computeIfAbsent(done, _ -> new ArrayList<>()).add(node));
    return nodes.entrySet().stream()
        .map(
            each ->
                new Plan.Group(each.getValue(), each.getKey().stages(), each.getKey().interrupts()))
        .sorted(Comparator.comparingInt(group -> -group.nodes().size()))
        .toList();
  }

  private void addBatches(PublishedStatus status, boolean started) {
    SortedMap<String, List<String>> admitted = new TreeMap<>();
    for (String node : status.nodePriority().keySet()) {
      if (newlyAdmitted(node, status)) {
        String compartment = compartmentOf.getOrDefault(node, CompartmentSpec.DEFAULT);
        List<String> batch = admitted.computeIfAbsent(compartment, _ -> new ArrayList<>());
        batch.add(node);
        List<String> skippedBy = awaitingWork.put(node, batch);
        if (skippedBy != null) {
          skippedBy.remove(node);
        }
      }
    }
    admitted.forEach(
        (compartment, nodes) -> batches.add(new Plan.Batch(compartment, started, nodes)));
    previous = status;
  }

  /// Whether the node has just joined a batch (`nodePriority` lists the members). A skipped node
  /// can stay listed while it moves to the next batch, so a higher `nodeOrder` also counts.
  private boolean newlyAdmitted(String node, PublishedStatus status) {
    return !previous.nodePriority().containsKey(node)
        || (awaitingWork.containsKey(node)
            && status.nodeStatus().get(node) == Status.WAITING
            && status.nodeOrder().getOrDefault(node, 0)
                > previous.nodeOrder().getOrDefault(node, Integer.MAX_VALUE));
  }
}
