package io.nodewright.api.seen;

import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.api.job.AttemptViews;
import io.nodewright.api.job.OwnedAttempt;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// What a Job leaves that is taken away while it is at work. Its Pods hold its stage from then on,
/// but only those that are seen: the watch of Pods may be behind that of Jobs, or broken.
public final class LeftPods {

  /// By this label a Job's Pods are found, also those that were left without an owner.
  public static final String JOB_UID = "batch.kubernetes.io/controller-uid";

  private LeftPods() {}

  /// A Pod that may be at work and is not seen yet: until it is, the Job must not count as gone.
  ///
  /// @param left the Pods of the Job, listed after the API server said that it is gone
  /// @param seen whether the cache knows a Pod of that name
  public static Optional<String> unseen(List<Pod> left, Predicate<String> seen) {
    return left.stream()
        .flatMap(pod -> AttemptViews.of(pod).stream())
        .filter(OwnedAttempt::alive)
        .map(pod -> pod.attempt().pod())
        .filter(pod -> !seen.test(pod))
        .findFirst();
  }
}
