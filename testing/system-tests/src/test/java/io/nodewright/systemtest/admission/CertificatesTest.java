package io.nodewright.systemtest.admission;

import static io.nodewright.systemtest.admission.AdmissionCluster.NAMESPACE;
import static io.nodewright.systemtest.admission.AdmissionCluster.SECRET;
import static io.nodewright.systemtest.admission.AdmissionCluster.SERVICE;
import static io.nodewright.systemtest.admission.AdmissionCluster.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhook;
import io.nodewright.operator.certificates.CertificateRotationTiming;
import io.nodewright.operator.certificates.CertificateSource;
import io.nodewright.systemtest.admission.AdmissionCluster.Replica;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/// Tests the creation and rotation of webhook certificates against a real API server.
@Tag("sandbox")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CertificatesTest {

  private static final CertificateRotationTiming LONG =
      new CertificateRotationTiming(
          Duration.ofDays(1), Duration.ofMinutes(5), Duration.ofSeconds(1), Duration.ofSeconds(1));

  private static final String DAMAGED_PEM =
      "-----BEGIN %1$s-----\n!!!\n-----END %1$s-----\n".formatted("PRIVATE KEY");

  private final AdmissionCluster cluster = new AdmissionCluster();

  CertificatesTest() throws IOException {}

  @AfterEach
  void reset() {
    cluster.reset();
  }

  @AfterAll
  void close() {
    cluster.close();
  }

  @Test
  @DisplayName("no write fails during two certificate rotations with two replicas under load")
  @Tag("slow")
  void twoRotations() throws Exception {
    rotate(2, scaled(15));
  }

  @Test
  @Tag("slow")
  @DisplayName("no write fails during ten rotations of one-minute certificates")
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void tenRotations() throws Exception {
    rotate(10, scaled(60));
  }

  /// Certificate timing for a lifetime of `seconds`, so that rotations happen during a test.
  private static CertificateRotationTiming scaled(int seconds) {
    Duration lifetime = Duration.ofSeconds(seconds);
    return new CertificateRotationTiming(
        lifetime, lifetime.dividedBy(4), lifetime.dividedBy(12), Duration.ofMillis(300));
  }

  private void rotate(int rotations, CertificateRotationTiming times) throws Exception {
    cluster.install("nodewright", SERVICE);
    Replica first = cluster.start(times, CertificateSource.OPERATOR);
    Replica second = cluster.start(times, CertificateSource.OPERATOR);
    cluster.awaitReady();
    awaitCalls();
    try (AdmissionLoad load = new AdmissionLoad(cluster.client())) {
      for (int i = 0; i < rotations; i++) {
        String before = first.webhooks().certificate();
        until(
            "both replicas serve a new certificate",
            () ->
                !first.webhooks().certificate().equals(before)
                    && first.webhooks().certificate().equals(second.webhooks().certificate()));
        long responses = load.correctResponses();
        until(
            "writes continue",
            () -> load.correctResponses() > responses + 20 || !load.failures().isEmpty());
        assertEquals(List.of(), load.failures());
      }
      until("the old CA is removed from the bundle", () -> trusted().size() == 1);
      long responses = load.correctResponses();
      until(
          "writes continue",
          () -> load.correctResponses() > responses + 20 || !load.failures().isEmpty());
      assertEquals(List.of(), load.failures());
      System.out.println(
          rotations + " rotations, " + load.correctResponses() + " writes, none failed");
    }
  }

  @Test
  @DisplayName("no write fails while the replicas are replaced one by one under load")
  @Tag("slow")
  void rollingUpdate() throws Exception {
    cluster.install("nodewright", SERVICE);
    List<Replica> old =
        List.of(
            cluster.start(LONG, CertificateSource.OPERATOR),
            cluster.start(LONG, CertificateSource.OPERATOR));
    cluster.awaitReady();
    awaitCalls();
    try (AdmissionLoad load = new AdmissionLoad(cluster.client())) {
      for (Replica each : old) {
        cluster.start(LONG, CertificateSource.OPERATOR);
        cluster.awaitReady();
        each.webhooks().drain();
        cluster.balancer().remove(each.webhooks().port());
        long responses = load.correctResponses();
        until(
            "writes continue",
            () -> load.correctResponses() > responses + 200 || !load.failures().isEmpty());
        cluster.stop(each);
        long after = load.correctResponses();
        until(
            "writes continue",
            () -> load.correctResponses() > after + 200 || !load.failures().isEmpty());
      }
      assertEquals(List.of(), load.failures());
    }
  }

  @Test
  @DisplayName("a changed Service name or a damaged or deleted Secret triggers a new certificate")
  void triggers() throws Exception {
    cluster.install("nodewright", SERVICE);
    Replica replica = cluster.start(LONG, CertificateSource.OPERATOR);
    cluster.awaitReady();
    awaitCalls();
    try (AdmissionLoad load = new AdmissionLoad(cluster.client())) {
      for (Map<String, String> change :
          List.of(
              Map.of("annotation", "another-service"),
              Map.of("tls.crt", ""),
              Map.of("tls.key", "bm8ga2V5"),
              Map.of(
                  "tls.key",
                  Base64.getEncoder()
                      .encodeToString(DAMAGED_PEM.getBytes(StandardCharsets.UTF_8))))) {
        String before = replica.webhooks().certificate();
        damage(change);
        until(
            "a new certificate after " + change,
            () -> !replica.webhooks().certificate().equals(before));
      }
      cluster.client().secrets().inNamespace(NAMESPACE).withName(SECRET).delete();
      until("the Secret is recreated", () -> cluster.secret() != null);
      assertEquals(List.of(), load.failures());
    }
    cluster.awaitReady();
    awaitCalls();
  }

  @Test
  @DisplayName("certificate management resumes after an API server outage")
  @Tag("slow")
  void outage() throws Exception {
    cluster.install("nodewright", SERVICE);
    Replica replica = cluster.start(LONG, CertificateSource.OPERATOR);
    cluster.awaitReady();
    awaitCalls();
    String served = replica.webhooks().certificate();

    cluster.sandbox().stopApiServer();
    assertTrue(replica.webhooks().ready(), "an outage must not affect readiness");
    cluster.sandbox().startApiServer();

    awaitCalls();
    assertEquals(served, replica.webhooks().certificate());
    damage(Map.of("annotation", "another-service"));
    until("a new certificate", () -> !replica.webhooks().certificate().equals(served));
    awaitCalls();
  }

  @Test
  @DisplayName("a replica is not ready until the API server trusts its certificate")
  void readiness() throws Exception {
    cluster.install("nodewright", SERVICE);
    Replica replica = cluster.start(LONG, CertificateSource.EXTERNAL);
    until("the first reconcile has run", () -> replica.webhooks().certificateReconciles() > 0);
    assertFalse(replica.webhooks().ready(), "no certificate is issued");
    cluster.stop(replica);
    Replica own = cluster.start(LONG, CertificateSource.OPERATOR);
    until("it is ready", () -> own.webhooks().ready());
    assertTrue(trusted().stream().noneMatch(String::isEmpty), "ready without trust");
    // If an installer clears the CA bundle, the operator restores it.
    cluster
        .client()
        .admissionRegistration()
        .v1()
        .validatingWebhookConfigurations()
        .withName("nodewright-validating-webhook")
        .edit(
            each -> {
              each.getWebhooks().forEach(one -> one.getClientConfig().setCaBundle(""));
              return each;
            });
    until("the CA bundle is restored", () -> trusted().stream().noneMatch(String::isEmpty));
    awaitCalls();
  }

  @Test
  @DisplayName("the CA bundle is injected into this release's webhooks and no others")
  void foreignConfigurations() throws Exception {
    cluster.install("nodewright", SERVICE);
    cluster.install("other", "other-service");
    cluster
        .sandbox()
        .apply(
            cluster
                .manifests("unlabelled", SERVICE)
                .replace("nodewright.nvidia.com/webhook-config", "example.com/other"));
    cluster.start(LONG, CertificateSource.OPERATOR);
    cluster.awaitReady();

    assertEquals(4, bundles("nodewright").stream().filter(each -> !each.isEmpty()).count());
    assertEquals(List.of("", "", "", ""), bundles("other"));
    assertEquals(List.of("", "", "", ""), bundles("unlabelled"));
  }

  @Test
  @DisplayName("a replica creates no certificate while the webhooks point to another Service")
  void createsNoCertificateForAnotherService() throws Exception {
    cluster.install("nodewright", "renamed-service");
    Replica replica = cluster.start(LONG, CertificateSource.OPERATOR);
    until("two reconciles have run", () -> replica.webhooks().certificateReconciles() >= 2);
    assertEquals(null, cluster.secret());
    assertFalse(replica.webhooks().ready());

    cluster.install("nodewright", SERVICE);
    until("the replica creates a certificate", () -> replica.webhooks().ready());
    Secret made = Objects.requireNonNull(cluster.secret());
    assertEquals("kubernetes.io/tls", made.getType());
    assertEquals(SERVICE, made.getMetadata().getAnnotations().get("nodewright.nvidia.com/service"));
    assertTrue(made.getMetadata().getAnnotations().containsKey("nodewright.nvidia.com/expiration"));
  }

  @Test
  void anExternalCertificateIsServedAndNotModified() throws Exception {
    cluster.install("nodewright", SERVICE);
    Replica maker = cluster.start(LONG, CertificateSource.OPERATOR);
    cluster.awaitReady();
    cluster.stop(maker);
    String stored = Objects.requireNonNull(cluster.secret()).getMetadata().getResourceVersion();

    Replica replica = cluster.start(LONG, CertificateSource.EXTERNAL);
    cluster.awaitReady();
    awaitCalls();
    damage(Map.of("annotation", "another-service"));
    String damaged = Objects.requireNonNull(cluster.secret()).getMetadata().getResourceVersion();
    assertFalse(stored.equals(damaged));
    assertTrue(replica.webhooks().ready());
    assertEquals(
        damaged, Objects.requireNonNull(cluster.secret()).getMetadata().getResourceVersion());
  }

  private void damage(Map<String, String> change) {
    cluster
        .client()
        .secrets()
        .inNamespace(NAMESPACE)
        .withName(SECRET)
        .edit(
            secret -> {
              SecretBuilder edited = new SecretBuilder(secret);
              change.forEach(
                  (key, value) -> {
                    if (key.equals("annotation")) {
                      edited
                          .editMetadata()
                          .addToAnnotations("nodewright.nvidia.com/service", value)
                          .endMetadata();
                    } else {
                      edited.addToData(key, value);
                    }
                  });
              return edited.build();
            });
  }

  /// Waits until the API server calls the webhooks; it loads new configurations with a short delay.
  private void awaitCalls() {
    RawRequests requests = new RawRequests(cluster.client());
    String policy =
        """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: DeploymentPolicy
        metadata: {name: probe}
        spec: {default: {budget: {count: 1}}}
        """;
    until(
        "the API server calls the webhooks",
        () -> requests.tryCreate("deploymentpolicies", policy).accepted());
  }

  /// The CA certificates that this release's webhook configurations trust. Identical bundles count
  /// once, and an empty bundle yields an empty string.
  private List<String> trusted() {
    return bundles("nodewright").stream()
        .distinct()
        .flatMap(each -> each.isEmpty() ? Stream.of("") : certificates(each))
        .toList();
  }

  private static Stream<String> certificates(String bundle) {
    String text = new String(Base64.getDecoder().decode(bundle), StandardCharsets.UTF_8);
    return Arrays.stream(text.split("(?=-----BEGIN)", -1)).filter(s -> !s.isBlank());
  }

  private List<String> bundles(String fullname) {
    return cluster
        .client()
        .admissionRegistration()
        .v1()
        .validatingWebhookConfigurations()
        .withName(fullname + "-validating-webhook")
        .get()
        .getWebhooks()
        .stream()
        .map(ValidatingWebhook::getClientConfig)
        .map(each -> Objects.requireNonNullElse(each.getCaBundle(), ""))
        .toList();
  }
}
