package io.nodewright.cli.plan;

import io.nodewright.engine.Decision;
import io.nodewright.engine.Engine;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeActions;
import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Verdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Speeds up a [Forecast] in the middle of a batch. A reconcile's cost grows with the cluster, so
/// while the batch's nodes only advance through stages, the engine is shown just those nodes. If a
/// round (one reconcile of each NodeWright) turns out to affect other nodes, it is discarded and
/// repeated on the whole cluster.
final class MidBatchFastForward {
  private final Engine engine = new Engine();
  private final ClusterModel cluster;

  MidBatchFastForward(ClusterModel cluster) {
    this.cluster = cluster;
  }

  /// Whether the next round may be fast-forwarded. True if this decision only advances nodes that
  /// have already started, which cannot affect any other node. Preflights also run outside the
  /// batch.
  static boolean mayFollow(NodeWrightView view, Decision decision) {
    return !view.spec().rollout().preflight()
        && decision.status().nodePriority().equals(view.status().nodePriority())
        && decision.own().stream()
            .allMatch(
                each -> each instanceof Action.WriteStatus || each instanceof Action.RecordEvent)
        && decision.nodes().stream()
            .allMatch(each -> decision.podsWanted().contains(each.node()) || startsJob(each))
        && nodes(decision).containsAll(decision.podsWanted());
  }

  /// Runs the next round on only the nodes that `previous` acted on; empty if the round needs the
  /// whole cluster. Use only the node actions of the result: the rest reflects a partial cluster.
  List<Decision> next(Collection<Decision> previous, Instant now) {
    List<Decision> decisions = new ArrayList<>();
    Set<String> taken = new HashSet<>();
    for (Decision before : previous) {
      Set<String> running = nodes(before);
      if (running.isEmpty()) {
        continue;
      }
      Decision decision = engine.decide(snapshot(running), before.nodeWright(), now);
      if (!Collections.disjoint(taken, running)
          || !nodes(decision).equals(running)
          || !local(decision)) {
        return List.of();
      }
      taken.addAll(running);
      decisions.add(decision);
    }
    return decisions;
  }

  private static boolean local(Decision decision) {
    return decision.verdicts().stream()
            .noneMatch(
                each ->
                    each.node().isEmpty()
                        || each.reason().severity().compareTo(Verdict.Severity.HELD) >= 0)
        && decision.nodes().stream()
            .flatMap(each -> each.actions().stream())
            .allMatch(MidBatchFastForward::local);
  }

  private static boolean local(Action action) {
    return action instanceof Action.PatchNode patch
        ? patch.edits().stream().allMatch(MidBatchFastForward::local)
        : !(action instanceof Action.ClaimFirstNode);
  }

  private static boolean local(NodeEdit edit) {
    return edit instanceof NodeEdit.PutRecords
        || edit instanceof NodeEdit.PutPackageRecordBackup
        || edit instanceof NodeEdit.PutRolloutRecord
        || edit instanceof NodeEdit.PutPendingHealthChecks
        || edit instanceof NodeEdit.PutVersion
        || edit instanceof NodeEdit.PutDrainStart
        || edit instanceof NodeEdit.PreventScaleDown
        || edit instanceof NodeEdit.PutDisruption
        || (edit instanceof NodeEdit.Remove(var keys)
            && keys.equals(Set.of(NodeEdit.Key.DRAIN_START)));
  }

  private static boolean startsJob(NodeActions sequence) {
    return sequence.actions().stream().anyMatch(Action.CreateStageJob.class::isInstance);
  }

  private static Set<String> nodes(Decision decision) {
    return decision.nodes().stream().map(NodeActions::node).collect(Collectors.toSet());
  }

  private FleetSnapshot snapshot(Set<String> running) {
    SortedMap<String, NodeView> nodes = new TreeMap<>();
    running.forEach(name -> nodes.put(name, cluster.nodes().get(name)));
    NodeWrightModel nodeWrights = new NodeWrightModel();
    for (NodeWrightView view : cluster.nodeWrights().all().values()) {
      nodeWrights.add(view);
      nodeWrights.writeStatus(view, restrict(view.status(), running));
    }
    return cluster.snapshot(nodes, nodeWrights.all(), restrict(cluster.jobs().all(), running));
  }

  /// Limits a status to these nodes, because the engine expects every node in the status to be in
  /// the snapshot.
  static PublishedStatus restrict(PublishedStatus status, Set<String> nodes) {
    return status.toBuilder()
        .nodeStatus(restrict(status.nodeStatus(), nodes))
        .nodeState(restrict(status.nodeState(), nodes))
        .nodePriority(restrict(status.nodePriority(), nodes))
        .nodeOrder(restrict(status.nodeOrder(), nodes))
        .nodeBootIds(restrict(status.nodeBootIds(), nodes))
        .compartments(status.compartments())
        .build();
  }

  private static <V> SortedMap<String, V> restrict(Map<String, V> all, Set<String> nodes) {
    SortedMap<String, V> some = new TreeMap<>();
    nodes.forEach(
        name -> Optional.ofNullable(all.get(name)).ifPresent(value -> some.put(name, value)));
    return some;
  }
}
