package io.nodewright.engine.internal.plan.drain;

import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.internal.admission.Holds;
import io.nodewright.engine.internal.facts.DisruptiveWork;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.internal.shared.Activity;
import io.nodewright.engine.internal.shared.PendingTaint;
import io.nodewright.engine.snapshot.NodeWrightView;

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
            && !node.context().settings().forecast()
            && holds.allow(Activity.TAINT)
            && !node.record().cordons()
            && !work.staysUnschedulable()
            && DisruptiveWork.upcoming(node));
  }

  public static void set(NodeContext node, NodePlanBuilder work, boolean wanted) {
    // Taints are removed by index, so a second removal waits for the next patch.
    if (wanted != PendingTaint.isOn(node.node(), node.context().name())
        && !work.has(NodeEdit.RemoveTaints.class)) {
      work.edit(new NodeEdit.PutPendingTaint(wanted));
    }
  }
}
