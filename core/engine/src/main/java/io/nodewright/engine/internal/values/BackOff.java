package io.nodewright.engine.internal.values;

import java.time.Duration;

/// A delay that doubles from `first` up to `max`.
public record BackOff(Duration first, Duration max) {
  /// More would overflow, and every maximum is reached long before.
  private static final int MAX_DOUBLINGS = 30;

  public Duration after(int doublings) {
    Duration delay = first.multipliedBy(1L << Math.clamp(doublings, 0, MAX_DOUBLINGS));
    return delay.compareTo(max) < 0 ? delay : max;
  }
}
