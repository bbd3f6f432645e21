package io.nodewright.engine.internal.cache;

import io.nodewright.engine.internal.admission.InspectionSchedule;
import io.nodewright.engine.internal.admission.NodeAdmission;
import io.nodewright.engine.internal.admission.RolloutNodes;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.plan.NodePlan;
import io.nodewright.engine.internal.plan.NodePlanner;
import io.nodewright.engine.internal.plan.job.SharedPlanState;
import io.nodewright.engine.rollout.RolloutNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// A group of nodes with identical state. The first node is planned, and the others share its plan.
final class NodeClass {
  /// Limits the plans kept per class, and so the cost of searching them. Without a limit, a check
  /// that gives each node its own message would add one plan per node.
  private static final int MAX_VARIANTS = 16;

  private final NodeContext first;
  private final RolloutNode rollout;
  private final List<Variant> variants = new ArrayList<>(2);

  /// The shared plan for one [NodeAdmission]; empty if that plan cannot be shared.
  private record Variant(NodeAdmission admission, Optional<NodePlan> plan) {}

  NodeClass(NodeContext first) {
    this.first = first;
    this.rollout = RolloutNodes.of(first);
  }

  NodeContext first() {
    return first;
  }

  RolloutNode rollout() {
    return rollout;
  }

  /// The plan for the class's nodes with this [NodeAdmission]; empty if each needs its own plan.
  Optional<NodePlan> plan(NodeAdmission admission, SharedPlanState shared) {
    for (Variant variant : variants) {
      if (Objects.equals(variant.admission(), admission)) {
        return variant.plan();
      }
    }
    // A running node needs its own plan, which depends on other NodeWrights' Jobs and records.
    if (admission.running()
        || admission.turn() != InspectionSchedule.Turn.NONE
        || variants.size() == MAX_VARIANTS) {
      return Optional.empty();
    }
    Optional<NodePlan> plan =
        Optional.of(NodePlanner.plan(first, admission, shared))
            .filter(each -> CachedNode.reusable(first, each));
    variants.add(new Variant(admission, plan));
    return plan;
  }
}
