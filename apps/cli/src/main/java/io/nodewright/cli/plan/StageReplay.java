package io.nodewright.cli.plan;

import io.nodewright.engine.Decision;
import io.nodewright.engine.lifecycle.InterruptRun;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.RolloutRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Memoizes a [MidBatchFastForward]. Drained nodes with the same state run the same stages, so the
/// result for one node is recorded and copied to nodes of later batches. Joining a batch, draining
/// and completing always go through the engine.
final class StageReplay {
  /// Limits the recordings to keep and search, for clusters whose nodes all differ.
  private static final int MAX_RECORDINGS = 16;

  private final ClusterModel cluster;
  private final List<Recording> recordings = new ArrayList<>();
  private final List<JobFacts> completed = new ArrayList<>();
  private @Nullable ReplayState started;

  private record Recording(ReplayState from, List<JobFacts> completed, ReplayState to) {}

  /// @param inputs what the node's next stages depend on, besides its history
  private record ReplayState(
      String nodeWright, NodeView node, List<JobFacts> jobs, List<Object> inputs) {
    RolloutRecord rollout() {
      return node.record(nodeWright).rollout().value();
    }

    boolean sameAs(ReplayState other) {
      return inputs.equals(other.inputs) && rollout().history().sameWork(other.rollout().history());
    }
  }

  StageReplay(ClusterModel cluster) {
    this.cluster = cluster;
  }

  /// Advances the nodes that these decisions acted on, and returns the Jobs that completed on the
  /// way. If no recording fits them all, returns none and starts a new one.
  List<JobFacts> replay(Collection<Decision> decisions, Instant now) {
    List<Decision> active = decisions.stream().filter(each -> !each.nodes().isEmpty()).toList();
    if (started != null || active.size() != 1) {
      return List.of();
    }
    Decision decision = active.getFirst();
    List<ReplayState> states =
        decision.nodes().stream()
            .flatMap(each -> state(decision.nodeWright(), each.node(), now).stream())
            .toList();
    if (states.size() < decision.nodes().size()
        || !states.stream().allMatch(states.getFirst()::sameAs)) {
      return List.of();
    }
    for (Recording recording : recordings) {
      if (recording.from().sameAs(states.getFirst())) {
        List<JobFacts> jobs = new ArrayList<>();
        states.forEach(state -> jobs.addAll(copy(recording, state)));
        return jobs;
      }
    }
    started = states.getFirst();
    return List.of();
  }

  void jobCompleted(JobFacts job) {
    if (started != null && job.key().node().equals(started.node().name())) {
      completed.add(job);
    }
  }

  void endRecording(Instant now) {
    ReplayState from = started;
    if (from != null && !completed.isEmpty()) {
      state(from.nodeWright(), from.node().name(), now)
          .filter(to -> to.node().marks().equals(from.node().marks()))
          .ifPresent(to -> recordings.addFirst(new Recording(from, List.copyOf(completed), to)));
    }
    if (recordings.size() > MAX_RECORDINGS) {
      recordings.removeLast();
    }
    started = null;
    completed.clear();
  }

  /// The node's current state. Empty if the node has anything that cannot be copied: pods to drain,
  /// a cordon that this NodeWright did not set, health checks, inspections, or an interrupt Job
  /// whose identity is stored.
  private Optional<ReplayState> state(String nodeWright, String name, Instant now) {
    NodeView node = cluster.nodes().get(name);
    NodeWrightView view = cluster.nodeWrights().get(nodeWright);
    List<JobFacts> jobs = cluster.jobs().all().getOrDefault(name, List.of());
    RolloutRecord rollout = node.record(nodeWright).rollout().value();
    if (cluster.pods().anyToDrain(name, view.spec())
        || node.unschedulable() != node.record(nodeWright).cordons()
        || !node.verifications().isEmpty()
        || !rollout.inspections().isEmpty()
        || jobs.stream()
            .anyMatch(job -> job.key().inspects() || !job.run().equals(InterruptRun.NONE))) {
      return Optional.empty();
    }
    List<Object> inputs =
        new ArrayList<>(
            List.of(
                nodeWright,
                now,
                node.ready(),
                node.taints(),
                node.marks(),
                rollout.disrupting(),
                rollout.drain(),
                cluster.configMaps().all(),
                cluster.maintenance().selecting(node)));
    node.records()
        .forEach(
            (owner, record) ->
                Collections.addAll(
                    inputs,
                    owner,
                    record.stateText(),
                    record.managed().text(),
                    record.statusText(),
                    record.cordonText(),
                    record.drainStartText(),
                    record.drainBlockedText()));
    jobs.forEach(
        job ->
            Collections.addAll(
                inputs, keyOn("", job.key()), job.phase(), job.template(), job.processed()));
    return Optional.of(new ReplayState(nodeWright, node, jobs, inputs));
  }

  private List<JobFacts> copy(Recording recording, ReplayState target) {
    String name = target.node().name();
    cluster
        .nodes()
        .putProgress(name, target.nodeWright(), recording.to().node().record(target.nodeWright()));
    target.jobs().forEach(cluster.jobs()::remove);
    on(name, recording.to().jobs()).forEach(cluster.jobs()::put);
    return on(name, recording.completed());
  }

  private static List<JobFacts> on(String node, List<JobFacts> jobs) {
    return jobs.stream().map(job -> job.toBuilder().key(keyOn(node, job.key())).build()).toList();
  }

  private static JobKey keyOn(String node, JobKey key) {
    return new JobKey(key.nodeWright(), key.ref(), key.stage(), node, key.inspection());
  }
}
