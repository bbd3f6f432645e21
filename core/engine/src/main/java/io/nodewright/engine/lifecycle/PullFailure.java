package io.nodewright.engine.lifecycle;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// An image that a Job's pod has failed to pull. `since` is when that pod was created.
public record PullFailure(String image, Instant since) {
  /// The delay before a failure is reported. Registries often fail briefly, and the kubelet
  /// retries.
  private static final Duration GRACE = Duration.ofMinutes(2);

  /// The kubelet alternates between `ErrImagePull` and `ImagePullBackOff`.
  private static final List<String> REASONS =
      Stream.concat(Stream.of("ErrImagePull"), Evidence.PULL_REASONS.stream()).toList();

  /// The first failure among the Job's unfinished pods.
  public static Optional<PullFailure> of(JobFacts job) {
    for (Attempt attempt : job.attempts()) {

      for (Attempt.Container container : attempt.containers()) {
        if (Evidence.live(attempt) && Evidence.waits(container, REASONS)) {
          return Optional.of(new PullFailure(container.image(), attempt.created()));
        }
      }
    }
    return Optional.empty();
  }

  /// When the failure is first reported in a condition.
  public Instant reportAt() {
    return since.plus(GRACE);
  }
}
