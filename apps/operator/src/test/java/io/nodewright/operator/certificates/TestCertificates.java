package io.nodewright.operator.certificates;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/// A serving certificate that can be rotated, and client TLS contexts that trust it.
public final class TestCertificates {

  private final String name;
  private final ServingCertificate first;
  private final ServingCertificate second;
  private final ReloadableCertificate served = new ReloadableCertificate();

  /// @param name the certificate's DNS name
  public TestCertificates(String name) {
    this.name = name;
    first = issue();
    second = issue();
    served.set(first);
  }

  public ReloadableCertificate served() {
    return served;
  }

  /// Switches to a second certificate from a different CA.
  public void renew() {
    served.set(second);
  }

  /// A client context that trusts both CAs.
  public SSLContext trusting() {
    return trusting(List.of(first, second));
  }

  /// A client context that trusts only the first CA.
  public SSLContext trustingFirst() {
    return trusting(List.of(first));
  }

  private ServingCertificate issue() {
    return new CertificateIssuer()
        .issue(new TreeSet<>(List.of(name)), Instant.now(), Duration.ofDays(1));
  }

  private static SSLContext trusting(List<ServingCertificate> certificates) {
    try {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      char @Nullable [] password = null;
      store.load(null, password);
      for (ServingCertificate each : certificates) {
        store.setCertificateEntry(
            each.leaf().getSerialNumber().toString(), each.authorities().getFirst());
      }
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(e);
    }
  }
}
