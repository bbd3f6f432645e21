package io.nodewright.api.maintenance;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.engine.maintenance.Guardrails;
import io.nodewright.engine.snapshot.NodeView;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/// The nodes on which a policy's `node` checks are tried before any disruption.
public final class PreflightNodes {

  private static final String CORDON_TAINT = "node.kubernetes.io/unschedulable";

  private PreflightNodes() {}

  /// At most `size` selected Linux nodes, taken at even intervals from the sorted names. The nodes
  /// of a pool share a name prefix, so this spreads the sample across pools.
  public static List<String> sample(Guardrails policy, Collection<NodeView> nodes, int size) {
    List<String> names =
        nodes.stream()
            .filter(node -> node.linux() && policy.nodeSelector().matches(node.labels()))
            .map(NodeView::name)
            .sorted()
            .toList();
    return names.size() <= size
        ? names
        : IntStream.range(0, size)
            .mapToObj(i -> names.get(i * (names.size() - 1) / Math.max(1, size - 1)))
            .toList();
  }

  /// The node as the policy's checks will see it: cordoned, if `uncordon` is `AfterHealthy`.
  public static Node asChecked(Guardrails policy, Node node) {
    if (!policy.uncordonAfterHealthy()
        || (node.getSpec() != null && Boolean.TRUE.equals(node.getSpec().getUnschedulable()))) {
      return node;
    }
    return node.edit()
        .editOrNewSpec()
        .withUnschedulable(true)
        .addNewTaint()
        .withKey(CORDON_TAINT)
        .withEffect("NoSchedule")
        .endTaint()
        .endSpec()
        .build();
  }

  /// The node's name for a failure message, plus ", as if cordoned" if [#asChecked] cordons it.
  public static String shown(Guardrails policy, String name) {
    return policy.uncordonAfterHealthy() ? name + ", as if cordoned" : name;
  }
}
