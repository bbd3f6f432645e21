package io.nodewright.sandbox.kubelet;

import java.time.Duration;

/// The kubelet's exponential back-off: no delay before the first retry, then 10, 20, 40 … 300
/// seconds.
///
/// @param scale multiplies each delay; use a value below 1 to speed up tests
public record BackOff(double scale) {
  private static final Duration FIRST = Duration.ofSeconds(10);
  private static final Duration LONGEST = Duration.ofMinutes(5);

  public static final BackOff REAL = new BackOff(1);

  public BackOff {
    if (!(scale > 0)) {
      throw new IllegalArgumentException("back-off scale must be positive, got " + scale);
    }
  }

  /// The unscaled delay after `failures` consecutive failures, as shown in status messages.
  public Duration named(int failures) {
    return failures <= 1
        ? Duration.ZERO
        : shorter(FIRST.multipliedBy(1L << Math.min(failures - 2, 10)));
  }

  /// The scaled delay after `failures` consecutive failures, which the kubelet actually waits.
  public Duration pause(int failures) {
    return Duration.ofMillis((long) (named(failures).toMillis() * scale));
  }

  private static Duration shorter(Duration pause) {
    return pause.compareTo(LONGEST) > 0 ? LONGEST : pause;
  }
}
