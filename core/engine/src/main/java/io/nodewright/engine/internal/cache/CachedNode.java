package io.nodewright.engine.internal.cache;

import io.nodewright.engine.internal.admission.NodeAdmission;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.NodeFacts;
import io.nodewright.engine.internal.plan.NodePlan;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.ordering.OrderGate;
import io.nodewright.engine.rollout.RolloutNode;
import io.nodewright.engine.snapshot.NodeView;
import java.util.List;
import java.util.Optional;

/// The [NodeFacts] and plan of an idle node, with the inputs they were derived from.
record CachedNode(
    NodeView view,
    List<JobFacts> jobs,
    Optional<OrderGate.Closed> order,
    boolean member,
    NodeFacts facts,
    RolloutNode rollout,
    NodeAdmission admission,
    NodePlan plan) {
  static CachedNode of(
      NodeContext node, RolloutNode rollout, NodeAdmission admission, NodePlan plan) {
    return new CachedNode(
        node.node(),
        node.jobs(),
        node.order(),
        node.member(),
        node.facts(),
        rollout,
        admission,
        plan);
  }

  /// Whether this entry still applies to the node as it is `now`. The caller must also check that
  /// the [NodeAdmission] is unchanged and no config edit is pending.
  @SuppressWarnings("ReferenceEquality") // views are immutable and shared, so identity is enough
  boolean validFor(NodeContext now) {
    return view == now.node()
        && jobs == now.jobs()
        && member == now.member()
        && order.equals(now.order())
        && now.context().now().isBefore(plan.changesAt())
        && now.cacheable();
  }

  /// Whether the plan can be cached, or shared with identical nodes.
  static boolean reusable(NodeContext node, NodePlan plan) {
    return plan.actions().isEmpty()
        && plan.memory().isEmpty()
        && plan.unremarkable()
        && node.cacheable();
  }
}
