package io.nodewright.operator.legacy;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.controller.port.RequestFailure;
import java.time.Duration;

/// The retry policy of all migration steps.
final class RetryPolicy {

  /// Failures to tolerate before reporting. The retries span about 30 s, enough for the operator's
  /// own webhooks to become ready after an upgrade.
  private static final int TRANSIENT_FAILURES = 5;

  private static final int MAX_DOUBLINGS = 6;

  private RetryPolicy() {}

  /// The delay after this many consecutive failures: 1 s, doubling to about a minute.
  static Duration backOff(int failures) {
    return Duration.ofSeconds(1L << Math.clamp(failures - 1L, 0, MAX_DOUBLINGS));
  }

  /// Whether a failure looks permanent. If so, it is reported, and other NodeWrights stop waiting
  /// for the failed step.
  static boolean persistent(RuntimeException cause, int failures) {
    return failures > TRANSIENT_FAILURES
        || (cause instanceof KubernetesClientException answer
            && RequestFailure.of(answer).kind() == RequestFailure.Kind.REFUSED);
  }
}
