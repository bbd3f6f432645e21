package io.nodewright.sandbox.hollow;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;

/// The outcome of one simulated container run on a hollow node.
///
/// @param takes how long the container runs
public record HollowStep(Duration takes, int exitCode) {
  /// Decides the outcome of each simulated container run.
  @FunctionalInterface
  public interface Rule {
    /// Returns the outcome of running `container`.
    ///
    /// @param attempt how many times this container has run before in this pod
    HollowStep of(Pod pod, Container container, int attempt);

    /// The answer of a package that is asked whether its optional interrupt is needed.
    default boolean needsInterrupt(Pod pod) {
      return false;
    }
  }

  /// A rule under which init containers succeed after the duration `each`, and others immediately.
  public static Rule succeedAfter(Duration each) {
    return (pod, container, _) ->
        new HollowStep(pod.getSpec().getContainers().contains(container) ? Duration.ZERO : each, 0);
  }
}
