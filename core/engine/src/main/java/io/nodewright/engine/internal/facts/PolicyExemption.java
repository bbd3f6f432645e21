package io.nodewright.engine.internal.facts;

import io.nodewright.engine.drain.PodView;
import io.nodewright.engine.gate.RuntimeTaint;
import io.nodewright.engine.internal.shared.NodeCordon;
import io.nodewright.engine.maintenance.ControlPlane;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.engine.snapshot.NodeView;
import java.util.List;
import java.util.Optional;

/// Exempts new nodes that run no workloads yet from MaintenancePolicies. The runtime-required taint
/// alone does not prove that a node is new, because nodes that run pods can get it too.
public final class PolicyExemption {
  private PolicyExemption() {}

  /// Whether the node would be exempt if it ran no workloads. It must have the runtime-required
  /// taint and not be a control-plane node, because static pods ignore the taint.
  public static boolean candidate(NodeView node, EngineSettings settings) {
    return !node.taints().isEmpty()
        && !new RuntimeTaint(settings.runtimeRequiredTaint(), settings.legacyEnabled())
            .recognised(node.taints())
            .isEmpty()
        && !ControlPlane.isMember(node.labels());
  }

  public static boolean applies(NodeContext node) {
    return candidate(node)
        && !drainedInService(node)
        && (DisruptiveWork.begun(node) || empty(node));
  }

  /// Whether the exemption depends on pods that have not been listed yet.
  public static boolean unknown(NodeContext node) {
    return candidate(node)
        && !drainedInService(node)
        && !DisruptiveWork.begun(node)
        && pods(node).isEmpty();
  }

  /// Whether the node is empty only because of a drain, by this NodeWright or by another whose
  /// cordon still holds.
  public static boolean drainedInService(NodeContext node) {
    return node.rollout().drain().serving()
        || node.node().records().values().stream()
            .anyMatch(
                each ->
                    new NodeCordon(node.node(), each).held()
                        && each.rollout().value().drain().serving());
  }

  /// Whether the node is known to run no workloads.
  public static boolean empty(NodeContext node) {
    return pods(node).filter(all -> all.stream().noneMatch(PodView::workload)).isPresent();
  }

  public static boolean candidate(NodeContext node) {
    return candidate(node.node(), node.context().settings());
  }

  private static Optional<List<PodView>> pods(NodeContext node) {
    return Optional.ofNullable(node.context().snapshot().pods().onNodes().get(node.name()));
  }

  public static List<String> policies(NodeContext node) {
    return node.context().snapshot().maintenancePolicies().values().stream()
        .filter(policy -> policy.spec().nodeSelector().matches(node.node().labels()))
        .map(MaintenancePolicyView::name)
        .toList();
  }
}
