package io.nodewright.operator.certificates;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// When a certificate is renewed, and when an old CA is removed.
class RotationStepTest {

  private static final Instant NOW = Instant.parse("2026-11-30T10:00:00Z");
  private static final CertificateRotationTiming YEAR = CertificateRotationTiming.STANDARD;
  private static final SortedSet<String> NAMES = names("hooks", "hooks.ns.svc");

  private final ServingCertificate fresh =
      new CertificateIssuer().issue(NAMES, NOW, YEAR.lifetime());
  private final ServingCertificate older =
      new CertificateIssuer().issue(NAMES, NOW, YEAR.lifetime());

  @Test
  @DisplayName("a certificate with the right Service, DNS names and remaining lifetime is kept")
  void keep() {
    assertInstanceOf(RotationStep.Keep.class, at(fresh, "hooks", NAMES, NOW));
    assertInstanceOf(
        RotationStep.Keep.class, at(fresh, "hooks", NAMES, NOW.plus(Duration.ofDays(243))));
  }

  @Test
  @DisplayName("a certificate is renewed once expired or in the last third of its lifetime")
  void age() {
    assertEquals(
        new RotationStep.Issue("less than a third of its lifetime remains"),
        at(fresh, "hooks", NAMES, NOW.plus(Duration.ofDays(244))));
    assertEquals(
        new RotationStep.Issue("expired"),
        at(fresh, "hooks", NAMES, NOW.plus(Duration.ofDays(365))));
  }

  @Test
  @DisplayName("a certificate is reissued for another Service, or a missing DNS name or CA")
  void identity() {
    assertEquals(
        new RotationStep.Issue("the current one was issued for Service \"old\""),
        at(fresh, "old", NAMES, NOW));
    assertEquals(
        new RotationStep.Issue("the current one lacks required DNS names"),
        at(fresh, "hooks", names("hooks", "hooks.ns"), NOW));
    assertEquals(
        new RotationStep.Issue("the CA certificate is missing"),
        at(with(fresh, older), "hooks", NAMES, NOW));
  }

  @Test
  @DisplayName("the old CA is kept for five minutes")
  void overlap() {
    ServingCertificate both = with(fresh, fresh, older);

    assertInstanceOf(
        RotationStep.Keep.class, at(both, "hooks", NAMES, NOW.plus(Duration.ofMinutes(5))));
    RotationStep.RemoveOldCas end =
        assertInstanceOf(
            RotationStep.RemoveOldCas.class,
            at(both, "hooks", NAMES, NOW.plus(Duration.ofMinutes(5)).plusSeconds(1)));
    assertEquals(fresh.authorities(), end.certificate().authorities());
    assertEquals(fresh.chain(), end.certificate().chain());
  }

  @Test
  void inconsistentTimingsAreRejected() {
    assertThrows(
        IllegalArgumentException.class,
        () ->
            new CertificateRotationTiming(
                Duration.ofMinutes(9), Duration.ofMinutes(3), Duration.ZERO, Duration.ZERO));
    assertThrows(
        IllegalArgumentException.class,
        () ->
            new CertificateRotationTiming(
                Duration.ofMinutes(9),
                Duration.ofMinutes(1),
                Duration.ofMinutes(1),
                Duration.ZERO));
  }

  @Test
  @DisplayName("an unusable Secret is rejected with the reason")
  void secrets() throws Exception {
    Secret stored = CertificateSecret.write(CertificateSecret.empty("ns", "cert"), fresh, "hooks");

    assertEquals(fresh.leaf(), CertificateSecret.read(stored).leaf());
    assertEquals("hooks", CertificateSecret.service(stored));
    assertEquals(
        "2027-11-30T10:00:00Z",
        stored.getMetadata().getAnnotations().get("nodewright.nvidia.com/expiration"));
    assertEquals("tls.crt is missing", problem(stored, "tls.crt", ""));
    assertEquals("tls.key is not base64", problem(stored, "tls.key", "%"));
    assertEquals("no private key", problem(stored, "tls.key", "bm8ga2V5"));
    Secret others = CertificateSecret.write(CertificateSecret.empty("ns", "c"), older, "hooks");
    assertEquals(
        "tls.key does not match tls.crt",
        problem(stored, "tls.key", String.valueOf(others.getData().get("tls.key"))));
  }

  @Test
  @DisplayName("no certificate is issued while the webhooks call only another Service")
  void mayIssue() {
    assertFalse(new CaBundleInjector.CaBundles(List.of(), true).mayIssue());
    assertTrue(new CaBundleInjector.CaBundles(List.of(), false).mayIssue());
    assertTrue(new CaBundleInjector.CaBundles(List.of(""), true).mayIssue());
  }

  @Test
  @DisplayName("a certificate is accepted only if every caBundle contains its CA")
  void trust() {
    String bundle = Pem.of(with(fresh, older, fresh).authorities());

    assertTrue(new CaBundleInjector.CaBundles(List.of(bundle), false).accepts(fresh, NOW));
    assertFalse(new CaBundleInjector.CaBundles(List.of(bundle, ""), false).accepts(fresh, NOW));
    assertFalse(
        new CaBundleInjector.CaBundles(List.of(Pem.of(older.authorities())), false)
            .accepts(fresh, NOW));
    assertFalse(
        new CaBundleInjector.CaBundles(List.of("no certificate"), false).accepts(fresh, NOW));
  }

  @Test
  @DisplayName("the trust timer restarts when trust is lost or the certificate changes")
  void since() {
    TrustDurationTracker trusted = new TrustDurationTracker();

    assertEquals(NOW, trusted.since(fresh, true, NOW));
    assertEquals(NOW, trusted.since(fresh, true, NOW.plusSeconds(9)));
    trusted.since(fresh, false, NOW.plusSeconds(10));
    assertEquals(NOW.plusSeconds(11), trusted.since(fresh, true, NOW.plusSeconds(11)));
    assertEquals(NOW.plusSeconds(12), trusted.since(older, true, NOW.plusSeconds(12)));
  }

  private static RotationStep at(
      ServingCertificate stored, String madeFor, SortedSet<String> needed, Instant now) {
    return RotationStep.of(stored, madeFor, "hooks", needed, YEAR, now);
  }

  private static ServingCertificate with(
      ServingCertificate certificate, ServingCertificate... authorities) {
    return new ServingCertificate(
        List.of(authorities).stream().flatMap(each -> each.authorities().stream()).toList(),
        certificate.chain(),
        certificate.key());
  }

  private static String problem(Secret stored, String key, String value) {
    Secret broken = new SecretBuilder(stored).addToData(key, value).build();
    return String.valueOf(
        assertThrows(UnusableCertificateException.class, () -> CertificateSecret.read(broken))
            .getMessage());
  }

  private static SortedSet<String> names(String... names) {
    return new TreeSet<>(List.of(names));
  }
}
