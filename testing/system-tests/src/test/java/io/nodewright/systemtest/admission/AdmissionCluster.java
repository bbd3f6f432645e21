package io.nodewright.systemtest.admission;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.operator.admission.AdmissionContext;
import io.nodewright.operator.admission.WebhookManifests;
import io.nodewright.operator.admission.Webhooks;
import io.nodewright.operator.certificates.CertificateIdentity;
import io.nodewright.operator.certificates.CertificateRotationTiming;
import io.nodewright.operator.certificates.CertificateSource;
import io.nodewright.operator.checks.HealthChecks;
import io.nodewright.operator.settings.ListenAddress;
import io.nodewright.operator.settings.PrometheusSettings;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.TestSandboxes;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// A control plane with the CRDs, and webhook replicas that run in this JVM. The webhook Service is
/// an ExternalName for localhost, because the sandbox has no Service network.
final class AdmissionCluster implements AutoCloseable {

  static final String NAMESPACE = "nodewright";
  static final String SERVICE = "nodewright-webhook-service";
  static final String SECRET = "webhook-cert";
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final TestFolder folder = new TestFolder();
  private final LoadBalancer balancer = new LoadBalancer();
  private final Sandbox sandbox;
  private final List<Replica> replicas = new CopyOnWriteArrayList<>();

  record Replica(Webhooks webhooks, KubernetesClient client) {}

  AdmissionCluster() throws IOException {
    sandbox = TestSandboxes.start(SandboxOptions.in(folder.path()));
    sandbox.createNamespace(NAMESPACE);
    service(SERVICE);
  }

  Sandbox sandbox() {
    return sandbox;
  }

  KubernetesClient client() {
    return sandbox.client();
  }

  LoadBalancer balancer() {
    return balancer;
  }

  /// Creates an ExternalName Service that points to localhost.
  void service(String name) {
    client()
        .resource(
            new ServiceBuilder()
                .withNewMetadata()
                .withNamespace(NAMESPACE)
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withType("ExternalName")
                .withExternalName("localhost")
                .endSpec()
                .build())
        .create();
  }

  /// Starts a replica, which receives requests once it is ready.
  Replica start(CertificateRotationTiming times, CertificateSource source) throws IOException {
    KubernetesClient own = new KubernetesClientBuilder().withConfig(sandbox.clientConfig()).build();
    Webhooks webhooks =
        new Webhooks(
            new ListenAddress.HostPort("127.0.0.1", freePort()),
            own,
            CertificateIdentity.of(NAMESPACE, SECRET, SERVICE, "cluster.local", true),
            times,
            source,
            new AdmissionContext(
                List::of,
                EngineSettings.standard("agent", "v0.0.0"),
                new HealthChecks(new PrometheusSettings("", Path.of(""), Duration.ZERO)),
                false));
    Replica replica = new Replica(webhooks, own);
    replicas.add(replica);
    Thread.ofVirtual().start(() -> callWhenReady(replica));
    return replica;
  }

  /// Adds the replica to the balancer once it is ready, as a Service does with its endpoints.
  private void callWhenReady(Replica replica) {
    until("the replica is ready", () -> replica.webhooks().ready() || !replicas.contains(replica));
    synchronized (replicas) {
      if (replicas.contains(replica)) {
        balancer.add(replica.webhooks().port());
      }
    }
  }

  /// Drains and stops a replica, as a rolling update does.
  void stop(Replica replica) {
    replica.webhooks().drain();
    // The lock keeps callWhenReady from adding this replica back after its port is closed.
    synchronized (replicas) {
      replicas.remove(replica);
      balancer.remove(replica.webhooks().port());
    }
    replica.webhooks().close();
    replica.client().close();
  }

  /// Installs the webhook configurations that call `service`.
  void install(String fullname, String service) {
    sandbox.apply(manifests(fullname, service));
  }

  /// The webhook configurations, calling the balancer's port.
  String manifests(String fullname, String service) {
    return WebhookManifests.yaml(fullname, NAMESPACE, service)
        .replace("port: 443", "port: " + balancer.port());
  }

  void awaitReady() {
    until("all replicas are ready", () -> replicas.stream().allMatch(r -> r.webhooks().ready()));
  }

  @Nullable Secret secret() {
    return client().secrets().inNamespace(NAMESPACE).withName(SECRET).get();
  }

  static void until(String what, BooleanSupplier holds) {
    Await.until(what, TIMEOUT, holds);
  }

  /// Removes the replicas, the webhook configurations and the Secret, for the next test.
  void reset() {
    List.copyOf(replicas).forEach(this::stop);
    client().admissionRegistration().v1().validatingWebhookConfigurations().delete();
    client().admissionRegistration().v1().mutatingWebhookConfigurations().delete();
    client().secrets().inNamespace(NAMESPACE).withName(SECRET).delete();
  }

  @Override
  public void close() {
    List.copyOf(replicas).forEach(this::stop);
    balancer.close();
    sandbox.close();
    folder.close();
  }

  static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
