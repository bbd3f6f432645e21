package io.nodewright.systemtest.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.Keys;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Replaces the CRDs under a running operator, as going back to an earlier release does.
@Tag("sandbox")
class EarlierReleaseTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String CANARY =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: canary}
      spec:
        rollout: {pauseAt: [1]}
        packages: {motd: {version: 1.0.0, image: example/motd, configMap: {message: hello}}}
      """;

  private final TestFolder folder = new TestFolder();
  private final Sandbox sandbox;
  private final ChartInstallation installed;

  EarlierReleaseTest() throws IOException {
    sandbox = Sandbox.start(SandboxOptions.in(folder.path()).withNodes(2));
    sandbox.images().addAgent(ChartInstallation.AGENT);
    sandbox
        .images()
        .addPackage("example/motd:1.0.0", Helm.CHART.resolveSibling("samples/packages/motd"));
    installed =
        ChartInstallation.of(new Helm(folder.resolve("helm")), sandbox, "nodewright", List.of());
  }

  @AfterEach
  void close() {
    installed.close();
    sandbox.close();
    folder.close();
  }

  @Test
  void aCanaryKeepsWaitingWhenTheCrdDropsPauseAt() {
    sandbox.apply(CANARY);
    Await.until("the canary waits", TIMEOUT, () -> status().contains("type=AwaitingApproval"));

    sandbox
        .client()
        .apiextensions()
        .v1()
        .customResourceDefinitions()
        .withName("nodewrights." + Keys.GROUP)
        .patch(
            PatchContext.of(PatchType.JSON),
            "[{\"op\":\"remove\",\"path\":\"/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/rollout/properties/pauseAt\"}]");
    Await.until(
        "the field is gone",
        TIMEOUT,
        () -> !canary().get().getSpec().toString().contains("pauseAt=["));
    annotate("example.com/touched", "true");

    Await.until(
        "the operator has reacted",
        TIMEOUT,
        () ->
            status().contains("spec.rollout.pauseAt: was set, but is gone") || changedHosts() == 2);
    assertEquals(1, changedHosts());

    annotate(Keys.SAFEGUARDS, "");
    Await.until("the rollout continues without it", TIMEOUT, () -> changedHosts() == 2);
  }

  private long changedHosts() {
    return Stream.of("node-0", "node-1")
        .filter(
            node ->
                Files.exists(sandbox.node(node).root().resolve("etc/motd.d/50-nodewright-motd")))
        .count();
  }

  private void annotate(String key, String value) {
    canary()
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"annotations\":{\"%s\":\"%s\"}}}".formatted(key, value));
  }

  private String status() {
    return String.valueOf(canary().get().getStatus());
  }

  private Resource<NodeWright> canary() {
    return sandbox.client().resources(NodeWright.class).withName("canary");
  }
}
