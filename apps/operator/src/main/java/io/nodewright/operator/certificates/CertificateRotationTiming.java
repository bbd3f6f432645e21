package io.nodewright.operator.certificates;

import java.time.Duration;

/// The timing of certificate rotation. Tests scale it down to seconds.
///
/// @param lifetime a certificate's lifetime; it is renewed when less than a third remains
/// @param overlap how long the old CA stays trusted after a renewal; less than a third of the
///   lifetime
/// @param settle how long API servers get to load a new CA before its certificate is served; less
///   than the overlap
/// @param resyncInterval the longest interval between reconciles
public record CertificateRotationTiming(
    Duration lifetime, Duration overlap, Duration settle, Duration resyncInterval) {

  public static final CertificateRotationTiming STANDARD =
      new CertificateRotationTiming(
          Duration.ofDays(365),
          Duration.ofMinutes(5),
          Duration.ofSeconds(15),
          Duration.ofSeconds(30));

  /// Rejects timings that would leave a served certificate untrusted.
  public CertificateRotationTiming {
    if (settle.compareTo(overlap) >= 0 || overlap.multipliedBy(3).compareTo(lifetime) >= 0) {
      throw new IllegalArgumentException(
          "expected settle time %s < overlap %s < a third of the lifetime %s"
              .formatted(settle, overlap, lifetime));
    }
  }

  /// The remaining lifetime at which a certificate is renewed.
  Duration renewal() {
    return lifetime.dividedBy(3);
  }
}
