package io.nodewright.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// A mutating webhook that changes every new Job, as signature verifiers and sidecar injectors do.
final class JobWebhook implements AutoCloseable {
  private static final String PATCH =
      """
      [{"op": "replace", "path": "POD/initContainers/0/image", "value": "mirror.test/any@sha256:%s"},
       {"op": "add", "path": "POD/initContainers/%d/env/-", "value": {"name": "INJECTED", "value": "1"}},
       {"op": "add", "path": "POD/initContainers/0", "value": {"name": "injected", "image": "example/init"}},
       {"op": "add", "path": "POD/containers/0", "value": {"name": "never-ends", "image": "example/app"}},
       {"op": "add", "path": "/spec/ttlSecondsAfterFinished", "value": 0},
       {"op": "add", "path": "POD/volumes/0", "value": {"name": "injected", "emptyDir": {}}},
       {"op": "add", "path": "/spec/template/metadata/labels/injected", "value": "true"}]
      """
          .replace("POD", "/spec/template/spec");

  private static final String PROBE =
      """
      apiVersion: batch/v1
      kind: Job
      metadata: {name: probe, namespace: default}
      spec:
        template:
          metadata: {labels: {a: b}}
          spec:
            restartPolicy: Never
            initContainers: [{name: a, image: a, env: [{name: A}]}]
            containers: [{name: b, image: b}]
            volumes: [{name: c, emptyDir: {}}]
      """;

  private final Sandbox sandbox;
  private final HttpsServer server;
  private final List<String> jobs = new CopyOnWriteArrayList<>();

  /// @param operations `CREATE`, or `CREATE, UPDATE`
  JobWebhook(Sandbox sandbox, String operations) throws IOException {
    this.sandbox = sandbox;
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(sandbox.controlPlane().serverTls()));
    server.createContext("/", this::review);
    server.start();
    sandbox.apply(
        """
        apiVersion: admissionregistration.k8s.io/v1
        kind: MutatingWebhookConfiguration
        metadata: {name: injector}
        webhooks:
          - name: injector.example.test
            admissionReviewVersions: [v1]
            sideEffects: None
            matchConditions: [{name: alive, expression: "!has(object.metadata.deletionTimestamp)"}]
            rules: [{apiGroups: [batch], apiVersions: [v1], resources: [jobs], operations: [%s]}]
            clientConfig: {url: "https://localhost:%d/", caBundle: %s}
        """
            .formatted(
                operations, server.getAddress().getPort(), sandbox.clientConfig().getCaCertData()));
    Await.until("the webhook is called", PlanCluster.TIMEOUT, this::called);
    jobs.clear();
  }

  /// The names of the Jobs that were created.
  List<String> jobs() {
    return jobs;
  }

  private boolean called() {
    jobs.clear();
    sandbox.client().resource(PROBE).dryRun().create();
    return !jobs.isEmpty();
  }

  private void review(HttpExchange exchange) throws IOException {
    try (exchange) {
      ObjectNode review = (ObjectNode) JsonMapper.shared().readTree(exchange.getRequestBody());
      JsonNode request = review.remove("request");
      if (request.path("operation").stringValue().equals("CREATE")) {
        jobs.add(request.path("name").stringValue());
      }
      int agent = Math.min(1, request.at("/object/spec/template/spec/initContainers").size() - 1);
      review
          .putObject("response")
          .put("uid", request.path("uid").stringValue())
          .put("allowed", true)
          .put("patchType", "JSONPatch")
          .put("patch", PATCH.formatted("ab".repeat(32), agent).getBytes(StandardCharsets.UTF_8));
      exchange.getResponseHeaders().add("Content-Type", "application/json");
      exchange.sendResponseHeaders(200, 0);
      JsonMapper.shared().writeValue(exchange.getResponseBody(), review);
    }
  }

  @Override
  public void close() {
    sandbox
        .client()
        .admissionRegistration()
        .v1()
        .mutatingWebhookConfigurations()
        .withName("injector")
        .delete();
    Await.until("the webhook is no longer called", PlanCluster.TIMEOUT, () -> !called());
    server.stop(0);
  }
}
