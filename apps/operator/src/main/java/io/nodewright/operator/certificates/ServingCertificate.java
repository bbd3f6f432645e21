package io.nodewright.operator.certificates;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// The parsed contents of a TLS Secret.
///
/// @param authorities the CA bundle, newest first; empty if the Secret has none
/// @param chain the leaf first; never empty
/// @param key the leaf's private key
record ServingCertificate(
    List<X509Certificate> authorities, List<X509Certificate> chain, PrivateKey key) {

  private static final int DNS_NAME = 2;

  ServingCertificate {
    authorities = List.copyOf(authorities);
    chain = List.copyOf(chain);
  }

  X509Certificate leaf() {
    return chain.getFirst();
  }

  Instant expiry() {
    return leaf().getNotAfter().toInstant();
  }

  boolean validAt(Instant now) {
    return !now.isBefore(leaf().getNotBefore().toInstant()) && now.isBefore(expiry());
  }

  /// Whether the chain is signed by one of these CAs that has not expired.
  boolean signedByAny(Collection<X509Certificate> trusted, Instant now) {
    return trusted.stream().anyMatch(authority -> isIssuer(authority, chain.getLast(), now));
  }

  /// The DNS subject alternative names.
  SortedSet<String> names() {
    SortedSet<String> names = new TreeSet<>();
    try {
      Collection<List<?>> alternatives = leaf().getSubjectAlternativeNames();
      if (alternatives != null) {
        alternatives.stream()
            .filter(each -> each.getFirst().equals(DNS_NAME))
            .forEach(each -> names.add(String.valueOf(each.get(1))));
      }
    } catch (CertificateParsingException e) {
      return new TreeSet<>(); // unparsable names match no host
    }
    return names;
  }

  static boolean isIssuer(X509Certificate authority, X509Certificate issued, Instant now) {
    if (!authority.getSubjectX500Principal().equals(issued.getIssuerX500Principal())
        || now.isAfter(authority.getNotAfter().toInstant())) {
      return false;
    }
    try {
      issued.verify(authority.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }
}
