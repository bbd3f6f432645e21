package io.nodewright.operator.certificates;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.Times;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/// Reads and writes the TLS Secret that replicas share: `ca.crt`, `tls.crt` and `tls.key`.
final class CertificateSecret {

  private static final String AUTHORITIES = "ca.crt";
  private static final String CHAIN = "tls.crt";
  private static final String KEY = "tls.key";

  private CertificateSecret() {}

  /// @throws UnusableCertificateException if certificate or key is missing, malformed or mismatched
  static ServingCertificate read(Secret stored) throws UnusableCertificateException {
    Map<String, String> data = NullDefaults.map(stored.getData());
    List<X509Certificate> chain = new ArrayList<>(Pem.certificates(bytes(data, CHAIN)));
    if (chain.isEmpty()) {
      throw new UnusableCertificateException(CHAIN + " is missing");
    }
    ServingCertificate read =
        new ServingCertificate(
            Pem.certificates(bytes(data, AUTHORITIES)), chain, Pem.key(bytes(data, KEY)));
    if (!KeyPairs.match(read.leaf().getPublicKey(), read.key())) {
      throw new UnusableCertificateException(KEY + " does not match " + CHAIN);
    }
    return read;
  }

  /// The Service that the certificate was issued for; empty if the annotation is missing.
  static String service(Secret stored) {
    return NullDefaults.text(
        NullDefaults.map(stored.getMetadata().getAnnotations()).get(Keys.SERVICE));
  }

  /// A copy of the Secret that holds this certificate. Labels and other annotations are kept.
  static Secret write(Secret into, ServingCertificate certificate, String service) {
    return new SecretBuilder(into)
        .editOrNewMetadata()
        .addToAnnotations(Keys.SERVICE, service)
        .addToAnnotations(Keys.EXPIRATION, Times.text(certificate.expiry()))
        .endMetadata()
        .addToData(AUTHORITIES, encoded(Pem.of(certificate.authorities())))
        .addToData(CHAIN, encoded(Pem.of(certificate.chain())))
        .addToData(KEY, encoded(Pem.of(certificate.key())))
        .build();
  }

  static Secret empty(String namespace, String name) {
    return new SecretBuilder()
        .withNewMetadata()
        .withNamespace(namespace)
        .withName(name)
        .endMetadata()
        .withType("kubernetes.io/tls")
        .build();
  }

  private static byte[] bytes(Map<String, String> data, String key)
      throws UnusableCertificateException {
    try {
      return Base64.getDecoder().decode(NullDefaults.text(data.get(key)));
    } catch (IllegalArgumentException e) {
      throw new UnusableCertificateException(key + " is not base64");
    }
  }

  private static String encoded(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }
}
