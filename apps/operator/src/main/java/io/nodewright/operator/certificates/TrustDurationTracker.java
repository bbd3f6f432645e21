package io.nodewright.operator.certificates;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Tracks how long the newest certificate has been continuously trusted by the webhook
/// configurations.
final class TrustDurationTracker {

  private @Nullable ServingCertificate tracked;
  private Instant since = Instant.MAX;

  /// Records whether the certificate is trusted. Returns when it became trusted; `now` if it isn't.
  Instant since(ServingCertificate certificate, boolean trusted, Instant now) {
    boolean same = tracked != null && tracked.leaf().equals(certificate.leaf());
    if (!trusted || !same || since.equals(Instant.MAX)) {
      since = trusted ? now : Instant.MAX;
    }
    tracked = certificate;
    return trusted ? since : now;
  }
}
