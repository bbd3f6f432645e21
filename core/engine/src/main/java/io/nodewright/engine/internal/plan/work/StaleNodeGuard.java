package io.nodewright.engine.internal.plan.work;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.internal.facts.NodeContext;
import java.util.List;

/// Keeps destructive actions from running on the basis of a stale cached Node.
final class StaleNodeGuard {
  private StaleNodeGuard() {}

  /// Inserts a live read of the node before the first destructive action, because the cache may be
  /// stale. No read is needed after a node patch, which fails if the annotations have changed.
  static void insert(NodeContext node, List<Action> all) {
    for (int i = 0; i < all.size() && !(all.get(i) instanceof Action.PatchNode); i++) {
      if (destructive(all.get(i))) {
        all.add(i, new Action.ConfirmNode(node.node(), node.context().name()));
        return;
      }
    }
  }

  /// Whether the action stops a Job, marks its result as processed, or removes a pod.
  private static boolean destructive(Action action) {
    return action instanceof Action.DeleteJob
        || action instanceof Action.EndInterruptJob
        || action instanceof Action.EvictPod
        || action instanceof Action.DeletePod
        || (action instanceof Action.MarkJobProcessed mark && !mark.seen().processed());
  }
}
