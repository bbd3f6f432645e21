package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.simulation.server.Change;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// The nodes that the operator may have cordoned without a maintenance slot: they had the
/// runtime-required taint, and no workload that it must have seen.
final class ExemptNodes {
  private record Running(String node, Instant since) {}

  private final Map<String, Running> workloads = new HashMap<>();
  private final Set<String> exempt = new HashSet<>();
  private final Set<String> serving = new HashSet<>();
  private final Map<String, Instant> lastGated = new HashMap<>();

  /// Call this before any invariant checks the change.
  void observe(Moment moment, Change<?> change) {
    if (change.object() instanceof Pod pod && WorkloadPods.isOne(pod) && !WorkloadPods.stays(pod)) {
      if (change.after() != null
          && WorkloadPods.alive(pod)
          && pod.getSpec().getNodeName() != null) {
        workloads.putIfAbsent(
            pod.getMetadata().getUid(), new Running(pod.getSpec().getNodeName(), moment.at()));
      } else {
        workloads.remove(pod.getMetadata().getUid());
      }
    } else if (change.after() instanceof Node node) {
      observe(
          moment,
          change.name(),
          node,
          change.before() instanceof Node before && GateKept.gated(before));
    }
  }

  private void observe(Moment moment, String name, Node node, boolean wasGated) {
    if (wasGated || GateKept.gated(node)) {
      lastGated.put(name, moment.at());
    }
    if (!PolicyNode.of(node).cordonedByUs()) {
      exempt.remove(name);
      serving.remove(name);
    } else if (!exempt.contains(name) && !serving.contains(name)) {
      (mayBeNew(moment, node) ? exempt : serving).add(name);
    }
  }

  /// Whether the operator may consider the node not yet in service.
  boolean mayBeNew(Moment moment, Node node) {
    String name = node.getMetadata().getName();
    boolean controlPlane = PolicyNode.of(node).controlPlane() && moment.knewLatest("Node", name);
    return !serving.contains(name)
        && !controlPlane
        && (exempt.contains(name)
            || GateKept.gated(node)
            || moment.mayBeUnknown(lastGated.getOrDefault(name, Instant.MIN)))
        && (exempt.contains(name)
            || workloads.values().stream()
                .noneMatch(each -> each.node().equals(name) && !moment.mayBeUnknown(each.since())));
  }

  /// Whether the node's current cordon needs no maintenance slot.
  boolean contains(String node) {
    return exempt.contains(node);
  }
}
