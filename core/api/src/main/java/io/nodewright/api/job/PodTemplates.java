package io.nodewright.api.job;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.nodewright.api.Keys;
import java.util.Map;
import java.util.stream.Stream;

/// Creates Pod templates without fabric8's builders, which deep-copy their input at every level of
/// nesting. Set the template after `JobBuilder.build()`, or the builder would deep-copy it.
final class PodTemplates {

  /// Our pods name their node, and need no scheduler. A restore clears the node's name, and no
  /// scheduler may then place the copy.
  private static final String NO_SCHEDULER = "nodewright-unscheduled";

  private PodTemplates() {}

  /// @param identity the value of the package annotation
  /// @param pod used without copying
  static PodTemplateSpec of(Map<String, String> labels, String identity, PodSpec pod) {
    pod.setSchedulerName(NO_SCHEDULER);
    return new PodTemplateSpec(
        new ObjectMetaBuilder()
            .withLabels(labels)
            .withAnnotations(Map.of(Keys.PACKAGE, identity))
            .build(),
        pod);
  }

  /// Sets all CPU and memory requests to zero, for an undrained node that may have no capacity
  /// left. An explicit zero keeps a LimitRange from adding defaults.
  static void requestNothing(PodSpec pod) {
    Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream())
        .forEach(
            container ->
                container.setResources(
                    new ResourceRequirementsBuilder(container.getResources())
                        .addToRequests("cpu", new Quantity("0"))
                        .addToRequests("memory", new Quantity("0"))
                        .build()));
  }

  /// Names the user, because admission policies commonly default a pod to another.
  static SecurityContext root() {
    return new SecurityContextBuilder()
        .withPrivileged(true)
        .withRunAsUser(0L)
        .withRunAsGroup(0L)
        .withRunAsNonRoot(false)
        .build();
  }
}
