package io.nodewright.api.pod;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.Selectors;
import io.nodewright.api.value.Tolerations;
import io.nodewright.engine.drain.OperatorPodPlacement;
import io.nodewright.engine.labels.OperatorFallback;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.rollout.LabelSelector.Operator;
import io.nodewright.engine.rollout.LabelSelector.Requirement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Reads the pods of the operator's own Deployment.
public final class OperatorPodViews {
  /// Stands in for an affinity term that uses `Gt` or `Lt`, which label selectors cannot express.
  /// It matches no node, so the operator assumes that such a pod has nowhere to move if evicted.
  private static final LabelSelector NO_NODE =
      new LabelSelector(new TreeMap<>(), List.of(new Requirement("", Operator.IN, List.of())));

  private OperatorPodViews() {}

  /// The pods that are neither finished nor terminating.
  public static List<OperatorFallback.Replica> replicas(List<Pod> pods) {
    return pods.stream()
        .filter(pod -> !pod.isMarkedForDeletion() && !PodViews.finished(pod.getStatus()))
        .map(
            pod ->
                new OperatorFallback.Replica(
                    NullDefaults.text(pod.getSpec().getNodeName()), ready(pod)))
        .toList();
  }

  /// Where a pod with this spec can run, judging by node labels and taints.
  public static OperatorPodPlacement placement(PodSpec spec) {
    List<NodeSelectorTerm> terms =
        Optional.ofNullable(spec.getAffinity())
            .map(Affinity::getNodeAffinity)
            .map(NodeAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
            .map(NodeSelector::getNodeSelectorTerms)
            .orElse(List.of(new NodeSelectorTerm()));
    return new OperatorPodPlacement(
        terms.stream()
            .map(term -> selector(NullDefaults.map(spec.getNodeSelector()), term))
            .toList(),
        NullDefaults.list(spec.getTolerations()).stream().map(Tolerations::read).toList());
  }

  private static LabelSelector selector(Map<String, String> labels, NodeSelectorTerm term) {
    List<LabelSelectorRequirement> expressions =
        NullDefaults.list(term.getMatchExpressions()).stream()
            .map(
                each ->
                    new LabelSelectorRequirement(
                        each.getKey(), each.getOperator(), each.getValues()))
            .toList();
    return Selectors.parse(
            new LabelSelectorBuilder()
                .withMatchLabels(labels)
                .withMatchExpressions(expressions)
                .build())
        .orElse(NO_NODE);
  }

  private static boolean ready(Pod pod) {
    return pod.getStatus() != null
        && NullDefaults.list(pod.getStatus().getConditions()).stream()
            .anyMatch(each -> "Ready".equals(each.getType()) && "True".equals(each.getStatus()));
  }
}
