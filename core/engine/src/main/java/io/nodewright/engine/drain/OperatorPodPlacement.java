package io.nodewright.engine.drain;

import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.rollout.Toleration;
import java.util.List;
import java.util.Map;

/// Where a replacement for an operator pod can run. A node must match one of `terms` (the pod's
/// node selector combined with its affinity), and `tolerations` must cover the node's taints.
public record OperatorPodPlacement(List<LabelSelector> terms, List<Toleration> tolerations) {
  /// The value for pods that do not belong to the operator.
  public static final OperatorPodPlacement NONE = new OperatorPodPlacement(List.of(), List.of());

  public OperatorPodPlacement {
    terms = List.copyOf(terms);
    tolerations = List.copyOf(tolerations);
  }

  /// Whether the scheduler may choose a node with these labels and taints, if it has room.
  public boolean allows(Map<String, String> labels, List<Taint> taints) {
    return terms.stream().anyMatch(term -> term.matches(labels))
        && taints.stream().allMatch(this::tolerates);
  }

  private boolean tolerates(Taint taint) {
    return taint.effect().equals("PreferNoSchedule")
        || tolerations.stream().anyMatch(each -> each.tolerates(taint));
  }
}
