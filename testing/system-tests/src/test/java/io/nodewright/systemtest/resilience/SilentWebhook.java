package io.nodewright.systemtest.resilience;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.operator.connection.Connection;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Simulates a third-party webhook (`failurePolicy: Ignore`) that accepts connections but never
/// responds. It delays each write to a pod in one namespace by the default timeout of 10 s.
final class SilentWebhook implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String CONFIGURATION =
      """
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: silent}
      webhooks:
        - name: silent.example.com
          clientConfig: {url: "https://127.0.0.1:PORT"}
          failurePolicy: Ignore
          namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAMESPACE}}
          rules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [pods, pods/eviction]}]
          admissionReviewVersions: [v1]
          sideEffects: None
        - name: probe.example.com
          clientConfig: {service: {namespace: NAMESPACE, name: missing}}
          failurePolicy: Fail
          namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAMESPACE}}
          rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [secrets]}]
          admissionReviewVersions: [v1]
          sideEffects: None
      """;

  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final List<Socket> calls = new ArrayList<>();

  /// Installs the webhook, and returns once it is active. A second webhook in the same
  /// configuration rejects Secrets, so a rejected Secret shows that both are active.
  SilentWebhook(Sandbox sandbox, String namespace) throws IOException {
    server.setSoTimeout((int) TIMEOUT.toMillis());
    sandbox.apply(
        CONFIGURATION
            .replace("PORT", Integer.toString(server.getLocalPort()))
            .replace("NAMESPACE", namespace));
    Await.until("the webhook is active", TIMEOUT, () -> rejectsSecrets(sandbox, namespace));
  }

  void awaitCalls(int count) throws IOException {
    while (calls.size() < count) {
      calls.add(server.accept());
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket call : calls) {
      call.close();
    }
  }

  private static boolean rejectsSecrets(Sandbox sandbox, String namespace) {
    try {
      Connection.withTimeout(sandbox.client(), TIMEOUT)
          .resource("apiVersion: v1\nkind: Secret\nmetadata: {name: probe}")
          .inNamespace(namespace)
          .dryRun()
          .create();
      return false;
    } catch (KubernetesClientException e) {
      return String.valueOf(e.getMessage()).contains("probe.example.com");
    }
  }
}
