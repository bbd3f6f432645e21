package io.nodewright.operator.certificates;

import java.time.Instant;
import java.util.List;
import java.util.SortedSet;

/// The next step in rotating the stored certificate, as a pure function of the Secret and the time.
sealed interface RotationStep {

  record Keep() implements RotationStep {}

  record Issue(String why) implements RotationStep {}

  /// Remove the CAs of earlier certificates from the bundle.
  ///
  /// @param certificate the current certificate with only its own CA
  record RemoveOldCas(ServingCertificate certificate) implements RotationStep {}

  /// Chooses the step for a certificate that was parsed successfully.
  ///
  /// @param madeFor the Service that the stored certificate was issued for
  static RotationStep of(
      ServingCertificate stored,
      String madeFor,
      String service,
      SortedSet<String> names,
      CertificateRotationTiming times,
      Instant now) {
    if (!madeFor.equals(service)) {
      return new Issue("the current one was issued for Service \"" + madeFor + "\"");
    }
    if (!stored.names().containsAll(names)) {
      return new Issue("the current one lacks required DNS names");
    }
    if (!stored.validAt(now)) {
      return new Issue("expired");
    }
    if (!stored.signedByAny(stored.authorities(), now)) {
      return new Issue("the CA certificate is missing");
    }
    if (now.isAfter(stored.expiry().minus(times.renewal()))) {
      return new Issue("less than a third of its lifetime remains");
    }
    Instant minted = stored.expiry().minus(times.lifetime());
    if (stored.authorities().size() > 1 && now.isAfter(minted.plus(times.overlap()))) {
      return new RemoveOldCas(
          new ServingCertificate(
              List.of(
                  stored.authorities().stream()
                      .filter(
                          each -> ServingCertificate.isIssuer(each, stored.chain().getLast(), now))
                      .findFirst()
                      .orElseThrow()),
              stored.chain(),
              stored.key()));
    }
    return new Keep();
  }
}
