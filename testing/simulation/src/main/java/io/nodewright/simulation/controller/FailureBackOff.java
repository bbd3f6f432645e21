package io.nodewright.simulation.controller;

import java.time.Duration;
import java.time.Instant;

/// The delay before a Job's next Pod: zero at first, then 10, 20, 40 … seconds after the last
/// failure, up to ten minutes. It exists only in the Job controller's memory.
///
/// @param failures failed Pods, including those that the pod failure policy ignores
/// @param last when the most recent one finished
record FailureBackOff(int failures, Instant last) {

  static final FailureBackOff NONE = new FailureBackOff(0, Instant.EPOCH);

  private static final Duration FIRST = Duration.ofSeconds(10);
  private static final Duration LONGEST = Duration.ofMinutes(10);

  FailureBackOff failed(Instant at) {
    return new FailureBackOff(failures + 1, at.isAfter(last) ? at : last);
  }

  /// The remaining delay; zero if a Pod may be created now.
  Duration remaining(Instant now) {
    if (failures == 0) {
      return Duration.ZERO;
    }
    Duration left = Duration.between(now, last.plus(delay()));
    return left.isNegative() ? Duration.ZERO : left;
  }

  private Duration delay() {
    Duration delay = FIRST;
    for (int i = 1; i < failures; i++) {
      delay = delay.multipliedBy(2);
      if (delay.compareTo(LONGEST) >= 0) {
        return LONGEST;
      }
    }
    return delay;
  }
}
