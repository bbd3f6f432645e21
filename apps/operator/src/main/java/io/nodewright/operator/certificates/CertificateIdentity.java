package io.nodewright.operator.certificates;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/// Where the webhook certificate is stored, and which Service it is for.
///
/// @param names DNS names that the certificate must cover
public record CertificateIdentity(
    String namespace, String secret, String service, SortedSet<String> names) {

  /// The Service in NVIDIA's Skyhook chart, which serves the webhooks again after a rollback.
  private static final String LEGACY_SERVICE = "skyhook-operator-webhook-service";

  public CertificateIdentity {
    names = Collections.unmodifiableSortedSet(new TreeSet<>(names));
  }

  /// An identity with the Service's standard DNS names.
  ///
  /// @param legacy whether to also cover the Skyhook chart's Service
  public static CertificateIdentity of(
      String namespace, String secret, String service, String domain, boolean legacy) {
    SortedSet<String> names = new TreeSet<>();
    names.add(service);
    names.add(service + "." + namespace);
    names.add(service + "." + namespace + ".svc");
    names.add(service + "." + namespace + ".svc." + domain);
    if (legacy) {
      names.add(LEGACY_SERVICE + "." + namespace + ".svc");
    }
    return new CertificateIdentity(namespace, secret, service, names);
  }
}
