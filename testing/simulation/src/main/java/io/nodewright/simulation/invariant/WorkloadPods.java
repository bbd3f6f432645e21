package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.controller.Workload;
import java.util.Map;

/// Classifies workload Pods for drains, independently of the engine's own classification.
final class WorkloadPods {

  private WorkloadPods() {}

  static boolean isWorkload(Pod pod) {
    return Workload.NAMESPACE.equals(pod.getMetadata().getNamespace());
  }

  /// Whether the Pod has neither succeeded nor failed.
  static boolean alive(Pod pod) {
    String phase = pod.getStatus() == null ? "" : NullDefaults.text(pod.getStatus().getPhase());
    return !phase.equals("Succeeded") && !phase.equals("Failed");
  }

  /// Whether an interrupt must wait for the Pod to finish. Terminating Pods still count.
  static boolean blocksInterrupt(Pod pod, NodeWrightView nodeWright) {
    return isWorkload(pod) && alive(pod) && (isProtected(pod, nodeWright) || !skippedByDrain(pod));
  }

  /// Whether the NodeWright's `podNonInterruptLabels` match the Pod.
  static boolean isProtected(Pod pod, NodeWrightView nodeWright) {
    return isWorkload(pod)
        && !nodeWright.spec().protectedPods().empty()
        && nodeWright.spec().protectedPods().matches(labels(pod));
  }

  /// Whether it is a DaemonSet or mirror Pod, which drains skip.
  static boolean skippedByDrain(Pod pod) {
    return NullDefaults.map(pod.getMetadata().getAnnotations())
            .containsKey("kubernetes.io/config.mirror")
        || NullDefaults.list(pod.getMetadata().getOwnerReferences()).stream()
            .anyMatch(each -> "DaemonSet".equals(each.getKind()));
  }

  static Map<String, String> labels(Pod pod) {
    return NullDefaults.map(pod.getMetadata().getLabels());
  }
}
