package io.nodewright.engine.internal.plan.drain;

import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.internal.admission.Holds;
import io.nodewright.engine.internal.facts.DisruptiveWork;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.NodeHealth;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.internal.shared.Activity;
import io.nodewright.engine.internal.shared.PendingTaint;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.HeldNodes;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Instant;
import java.util.Optional;

/// Steers evicted pods away from the nodes that have yet to be drained.
public final class PendingTaintPlanner {

  private PendingTaintPlanner() {}

  /// Call after the cordon edits, so that one patch swaps the taint for the cordon.
  public static void run(NodeContext node, NodePlanBuilder work, Holds holds) {
    NodeWrightView view = node.context().view();
    set(
        node,
        work,
        view.spec().rollout().taintPendingNodes()
            && !view.deleting()
            && !node.cordon().held()
            && !work.staysUnschedulable()
            && DisruptiveWork.upcoming(node)
            && holds.all().stream().allMatch(held -> allows(held.reason(), node, work)));
  }

  private static boolean allows(Reason hold, NodeContext node, NodePlanBuilder work) {
    if (!Activity.TAINT.forbiddenBy(hold)) {
      return true;
    }
    if (Activity.KEEP_TAINT.forbiddenBy(hold)
        || !PendingTaint.isOn(node.node(), node.context().name())) {
      return false;
    }
    Instant now = node.context().now();
    Optional<Since> since =
        HeldNodes.of(node.context().view().status()).find(hold).map(Verdict::since);
    Instant until =
        (since.orElse(null) instanceof Since.At(Instant time) ? time : now)
            .plus(NodeHealth.FAILING_GRACE);
    work.waitUntil(until);
    return now.isBefore(until);
  }

  public static void set(NodeContext node, NodePlanBuilder work, boolean wanted) {
    // Taints are removed by index, so a second removal waits for the next patch.
    if (wanted != PendingTaint.isOn(node.node(), node.context().name())
        && !work.has(NodeEdit.RemoveTaints.class)) {
      work.edit(new NodeEdit.PutPendingTaint(wanted));
    }
  }
}
