package io.nodewright.engine.drain;

import io.nodewright.engine.internal.values.BackOff;
import java.time.Duration;
import java.time.Instant;

/// An eviction that was denied or failed, or whose pod was recreated on the same node. Kept only in
/// memory, so after an operator restart the eviction is retried at once.
///
/// @param attempts consecutive attempts with this result, from 1
public record Refused(
    PodRef pod, String nodeWright, String message, Instant at, BlockReason reason, int attempts) {
  private static final BackOff BACK_OFF = new BackOff(Duration.ofSeconds(1), Duration.ofMinutes(5));
  private static final Duration RECREATED_PAUSE = Duration.ofMinutes(30);

  /// A denial by a PodDisruptionBudget.
  public Refused(PodRef pod, String nodeWright, String message, Instant at) {
    this(pod, nodeWright, message, at, BlockReason.POD_DISRUPTION_BUDGET, 1);
  }

  /// When to retry. A denial may end at any moment, so it is first retried as often as `kubectl
  /// drain` does, and every 30 seconds after a quarter of an hour. Errors back off from two
  /// seconds.
  public Instant retryAt() {
    return switch (reason) {
      case POD_DISRUPTION_BUDGET,
          BUDGET_SYNC_FAILED,
          BUDGET_POD_NOT_READY,
          BUDGET_OTHER_REBOOT,
          EVICTION_DEFERRED,
          UNMANAGED_POD,
          EMPTY_DIR_DATA ->
          at.plusSeconds(Math.clamp(attempts / 2, 5, DrainStep.PAUSE.toSeconds()));
      case EVICTION_FAILED -> at.plus(BACK_OFF.after(attempts));
      case POD_RECREATED -> at.plus(RECREATED_PAUSE);
    };
  }
}
