package io.nodewright.engine.snapshot;

import io.nodewright.engine.internal.values.BackOff;
import java.time.Duration;
import java.time.Instant;

/// The Jobs of one stage or inspection that have ended without a result.
///
/// @param generation the NodeWright's at the last try
/// @param count how often the Job was created again
/// @param last when it was last created or rejected
/// @param reason why the kubelet last rejected its pod, such as `OutOfpods`; empty if it has not
/// @param message the kubelet's message
public record JobRetry(
    long generation, int count, Instant since, Instant last, String reason, String message) {
  /// A rerun, an edit or a restart of the operator can each cause one.
  private static final int IMMEDIATE_RETRIES = 3;

  private static final BackOff BACK_OFF =
      new BackOff(Duration.ofSeconds(10), Duration.ofMinutes(5));
  private static final Duration FULL_AFTER = Duration.ofMinutes(1);

  /// Their back-offs add up to [#FULL_AFTER]. Time alone would also count a pause.
  private static final int FULL_AFTER_RETRIES = 4;

  public boolean rejected() {
    return !reason.isEmpty();
  }

  public boolean backsOff() {
    return doublings() >= 0;
  }

  /// When the next Job may be created.
  public Instant retryAt() {
    return backsOff() ? last.plus(BACK_OFF.after(doublings())) : Instant.EPOCH;
  }

  private int doublings() {
    return count - (rejected() ? 1 : IMMEDIATE_RETRIES);
  }

  /// Whether the kubelet gives this reason when the node has no room for a pod.
  public static boolean lacksCapacity(String reason) {
    return reason.startsWith("OutOf");
  }

  public boolean lacksCapacity() {
    return lacksCapacity(reason);
  }

  /// Whether the node has lacked capacity for too long to wait for a workload to end.
  public boolean nodeFull() {
    return lacksCapacity() && count >= FULL_AFTER_RETRIES && !last.isBefore(since.plus(FULL_AFTER));
  }
}
