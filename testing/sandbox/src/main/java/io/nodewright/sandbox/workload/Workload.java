package io.nodewright.sandbox.workload;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.Map;

/// The timing of a simulated workload pod, read from its annotations and spec.
///
/// @param readyAfter the time from start to readiness
/// @param endsAfter the time from SIGTERM to exit; if it exceeds `grace`, the container is killed
/// @param grace the pod's `terminationGracePeriodSeconds`
record Workload(Duration readyAfter, Duration endsAfter, Duration grace) {
  /// Containers with this image, at any tag, are simulated.
  static final String IMAGE = "nodewright.local/workload";

  private static final String READY_AFTER = "sandbox.nodewright.local/ready-after";
  private static final String ENDS_AFTER = "sandbox.nodewright.local/ends-after";
  private static final long USUAL_GRACE = 30;

  /// Whether all containers of `pod` use the workload image and it has no init containers.
  static boolean is(Pod pod) {
    return pod.getSpec().getInitContainers().isEmpty()
        && pod.getSpec().getContainers().stream()
            .allMatch(container -> ("" + container.getImage()).split("[:@]", 2)[0].equals(IMAGE));
  }

  static Workload of(Pod pod) {
    Map<String, String> annotations =
        pod.getMetadata().getAnnotations() == null ? Map.of() : pod.getMetadata().getAnnotations();
    Long grace = pod.getSpec().getTerminationGracePeriodSeconds();
    return new Workload(
        seconds(annotations.getOrDefault(READY_AFTER, "0")),
        seconds(annotations.getOrDefault(ENDS_AFTER, "0")),
        Duration.ofSeconds(grace == null ? USUAL_GRACE : grace));
  }

  private static Duration seconds(String text) {
    return Duration.ofMillis((long) (Double.parseDouble(text) * 1000));
  }
}
