package io.nodewright.engine.internal.admission;

import io.nodewright.engine.drain.DrainSettings;
import io.nodewright.engine.drain.Workloads;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.snapshot.NodeWrightSpec;
import java.util.List;

/// What taking a node out of service costs its workloads, from least to most.
enum DisruptionCost {
  /// The node is cordoned or NotReady already.
  UNAVAILABLE,
  EMPTY,
  EVICTIONS,
  /// A PodDisruptionBudget or `drainConfig` would block the drain.
  BLOCKED,
  /// The drain would wait for a pod that matches `podNonInterruptLabels`.
  PROTECTED;

  static DisruptionCost of(NodeContext node) {
    Workloads workloads = node.context().snapshot().pods().workloads();
    NodeWrightSpec spec = node.context().view().spec();
    List<Workloads.Member> pods = workloads.onNodes().getOrDefault(node.name(), List.of());
    if (!spec.protectedPods().empty()
        && pods.stream().anyMatch(pod -> spec.protectedPods().matches(pod.labels()))) {
      return PROTECTED;
    }
    if (pods.stream().anyMatch(pod -> blocks(pod, spec.drain(), workloads))) {
      return BLOCKED;
    }
    if (node.cordon().inEffect() || !node.node().ready()) {
      return UNAVAILABLE;
    }
    return pods.isEmpty() ? EMPTY : EVICTIONS;
  }

  private static boolean blocks(Workloads.Member pod, DrainSettings drain, Workloads workloads) {
    return (pod.unmanaged() && !drain.force())
        || (pod.emptyDir() && !drain.deleteEmptyDirData())
        || (!drain.disableEviction()
            && workloads.exhaustedBudgets().getOrDefault(pod.namespace(), List.of()).stream()
                .anyMatch(selector -> selector.matches(pod.labels())));
  }
}
