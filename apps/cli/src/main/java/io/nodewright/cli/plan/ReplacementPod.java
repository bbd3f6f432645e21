package io.nodewright.cli.plan;

import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.api.pod.OperatorPodViews;
import io.nodewright.engine.drain.OperatorPodPlacement;
import io.nodewright.engine.drain.PodView;
import io.nodewright.engine.snapshot.NodeView;

/// The pod that a PodDisruptionBudget needs in place of an evicted one.
///
/// @param created false if the evicted pod has no controller
record ReplacementPod(
    DisruptionBudgets.Allowance allowance, boolean created, OperatorPodPlacement placement) {

  static ReplacementPod of(Pod pod, PodView view, DisruptionBudgets.Allowance allowance) {
    return new ReplacementPod(
        allowance,
        view.controller() != PodView.Controller.NONE,
        OperatorPodViews.placement(pod.getSpec()));
  }

  /// Whether the node's labels and taints allow the pod. It may not fit there for other reasons.
  boolean mayRunOn(NodeView node) {
    return created
        && node.ready()
        && !node.unschedulable()
        && placement.allows(node.labels(), node.taints());
  }
}
