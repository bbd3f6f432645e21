package io.nodewright.simulation.node;

import java.time.Duration;

/// The kubelet's retry back-off: none at first, then 10, 20, 40 … up to 300 seconds.
final class KubeletBackOff {

  private static final Duration FIRST = Duration.ofSeconds(10);
  private static final Duration LONGEST = Duration.ofMinutes(5);
  private static final int DOUBLINGS = 10;

  private KubeletBackOff() {}

  /// The delay after that many consecutive failures.
  static Duration after(int failures) {
    if (failures <= 1) {
      return Duration.ZERO;
    }
    Duration pause = FIRST.multipliedBy(1L << Math.min(failures - 2, DOUBLINGS));
    return pause.compareTo(LONGEST) > 0 ? LONGEST : pause;
  }
}
