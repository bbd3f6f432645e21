package io.nodewright.sandbox;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("sandbox")
@Tag("slow")
class TestSandboxesTest {

  private static final String OBJECTS =
      """
      {apiVersion: v1, kind: ConfigMap, metadata: {name: held, namespace: team, finalizers: [example.com/hold]}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: default}
      spec: {nodeName: hollow-0, containers: [{name: app, image: example/app}]}
      ---
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: left, finalizers: [example.com/hold]}
      spec: {packages: {motd: {version: 1.0.0, image: example/motd}}}
      """;

  @Test
  void theNextSandboxGetsTheSameControlPlaneWithoutItsObjects() throws IOException {
    Map<String, Long> processes;
    try (TestFolder folder = new TestFolder();
        Sandbox first = TestSandboxes.start(SandboxOptions.in(folder.path()).withHollowNodes(1))) {
      processes = first.controlPlane().processes();
      ChartRelease.install(first, List.of());
      first.client().admissionRegistration().v1().validatingWebhookConfigurations().delete();
      first.client().admissionRegistration().v1().mutatingWebhookConfigurations().delete();
      first.createNamespace("team");
      Await.until("the objects are stored", Duration.ofSeconds(30), () -> applied(first));
    }

    try (TestFolder folder = new TestFolder();
        Sandbox second = TestSandboxes.start(SandboxOptions.in(folder.path()))) {
      assertEquals(processes, second.controlPlane().processes());
      assertEquals(List.of(), second.client().nodes().list().getItems());
      assertEquals(List.of(), second.client().pods().inAnyNamespace().list().getItems());
      assertEquals(List.of(), second.client().resources(NodeWright.class).list().getItems());
      assertEquals(4, second.client().namespaces().list().getItems().size());
      assertEquals(
          3,
          second
              .client()
              .apiextensions()
              .v1()
              .customResourceDefinitions()
              .list()
              .getItems()
              .size());
    }
  }

  /// Applies the objects. Returns false on failure, as when a deleted webhook is still called.
  private static boolean applied(Sandbox sandbox) {
    try {
      sandbox.apply("---\n" + OBJECTS);
      return true;
    } catch (KubernetesClientException _) {
      return false;
    }
  }

  @Test
  void aControlPlaneWithAChangedDefaultIsNotReused() throws IOException {
    try (TestFolder folder = new TestFolder();
        Sandbox first = TestSandboxes.start(SandboxOptions.in(folder.path()))) {
      first
          .client()
          .namespaces()
          .withName("default")
          .edit(
              namespace ->
                  namespace.toBuilder()
                      .editMetadata()
                      .addToLabels("changed", "yes")
                      .endMetadata()
                      .build());
    }

    try (TestFolder folder = new TestFolder();
        Sandbox second = TestSandboxes.start(SandboxOptions.in(folder.path()))) {
      assertEquals(
          Set.of("kubernetes.io/metadata.name"),
          second
              .client()
              .namespaces()
              .withName("default")
              .require()
              .getMetadata()
              .getLabels()
              .keySet());
    }
  }
}
