package io.nodewright.operator.certificates;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Tracks how long the newest certificate has been continuously trusted by the webhook
/// configurations.
final class TrustedSince {

  private @Nullable ServingCertificate of;
  private Instant since = Instant.MAX;

  /// Records an observation.
  ///
  /// @return when the certificate became trusted; `now` if it is not trusted
  Instant since(ServingCertificate certificate, boolean trusted, Instant now) {
    boolean same = of != null && of.leaf().equals(certificate.leaf());
    if (!trusted || !same || since.equals(Instant.MAX)) {
      since = trusted ? now : Instant.MAX;
    }
    of = certificate;
    return trusted ? since : now;
  }
}
