package io.nodewright.engine.internal.facts;

import io.nodewright.engine.internal.shared.NodeSignals;
import io.nodewright.engine.revision.NodeRun;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.snapshot.NodeView;
import java.util.List;
import java.util.stream.Stream;

/// The untolerated taints that a node got after a change began there, which that change may have
/// caused. Their order needs no record, because such a taint would have kept the change from
/// starting.
public final class LateTaints {
  private LateTaints() {}

  /// Those that followed the revision that is being rolled out with `pauseAt` or `onFailure`.
  public static List<Taint> of(ReconcileContext context, NodeView node) {
    if (node.taints().isEmpty() || !context.guarded() || context.restoring()) {
      return List.of();
    }
    boolean begun =
        changes(context, node)
            .limit(1)
            .anyMatch(run -> context.revision().equivalents().contains(run.revisionId()));
    return begun ? suspects(context, node) : List.of();
  }

  /// Those among them with which Kubernetes itself reports that the node is unhealthy.
  public static List<Taint> ofConditions(NodeContext node) {
    List<Taint> all = of(node.context(), node.node());
    return all.isEmpty()
        ? all
        : all.stream().filter(taint -> NodeSignals.isConditionTaint(taint.key())).toList();
  }

  /// Those that followed a revision that is being rolled back, and do not block that: package pods
  /// use neither the scheduler nor the pod network. A revision that has completed caused none of
  /// them.
  static List<Taint> passedByRollback(ReconcileContext context, NodeView node) {
    if (!context.guarded() || !context.restoring()) {
      return List.of();
    }
    CurrentRevision target = context.revision();
    boolean reached =
        changes(context, node)
            .dropWhile(
                run ->
                    run.result() != NodeRun.Result.COMPLETE
                        && target.equivalents().contains(run.revisionId()))
            .limit(1)
            .flatMap(run -> target.stored().find(run.revisionId()).stream())
            .anyMatch(
                revision ->
                    !revision.id().equals(target.id()) && revision.state().completed() == 0);
    return reached
        ? suspects(context, node).stream()
            .filter(taint -> taint.effect().equals("NoSchedule"))
            .toList()
        : List.of();
  }

  /// The runs that changed the host, latest first.
  private static Stream<NodeRun> changes(ReconcileContext context, NodeView node) {
    return node.record(context.name()).rollout().value().history().runs().reversed().stream()
        .filter(NodeRun::startedStage);
  }

  /// The not-ready and unreachable taints are left out, because the `Ready` condition is judged
  /// itself.
  private static List<Taint> suspects(ReconcileContext context, NodeView node) {
    return NodeSignals.beingRemoved(node)
        ? List.of()
        : context.tolerance().untolerated(node.taints(), true);
  }
}
