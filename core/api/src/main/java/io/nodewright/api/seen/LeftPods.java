package io.nodewright.api.seen;

import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.api.job.AttemptViews;
import io.nodewright.api.job.OwnedAttempt;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Finds the Pods left behind by a Job that was deleted while running. If the Pod watch lags or is
/// broken, the cache lacks such a Pod, and the operator could start the Pod's stage a second time.
public final class LeftPods {

  /// The label that identifies a Job's Pods, including orphaned ones.
  public static final String JOB_UID = "batch.kubernetes.io/controller-uid";

  private LeftPods() {}

  /// The name of a Pod that may be running but is not cached yet. While there is one, the Job must
  /// not be treated as deleted.
  ///
  /// @param left the Job's Pods, listed after the API server confirmed its deletion
  /// @param seen whether the cache has a Pod of that name
  public static Optional<String> unseen(List<Pod> left, Predicate<String> seen) {
    return left.stream()
        .flatMap(pod -> AttemptViews.of(pod).stream())
        .filter(OwnedAttempt::alive)
        .map(pod -> pod.attempt().pod())
        .filter(pod -> !seen.test(pod))
        .findFirst();
  }
}
