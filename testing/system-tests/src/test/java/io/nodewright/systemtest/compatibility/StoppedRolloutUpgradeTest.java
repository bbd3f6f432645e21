package io.nodewright.systemtest.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.job.JobViews;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.revision.RolloutStatus;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Status;
import io.nodewright.sandbox.ChartRelease;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxNode;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.process.Await;
import io.nodewright.sandbox.process.SourceCheckout;
import io.nodewright.sandbox.workload.WorkloadEnd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Upgrades the operator and the agent while the README's example has stopped at a failed node.
///
/// node-0 is complete and node-2 has not started. node-1 has failed; its owner has since repaired
/// and uncordoned it, so a retry would drain it, succeed, and continue the rollout.
@Tag("sandbox")
@Tag("slow")
class StoppedRolloutUpgradeTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(6);
  private static final String NAME = "kernel-tune";
  private static final List<String> NODES = List.of("node-0", "node-1", "node-2");
  private static final String NO_RETRIES = "controllerManager.manager.env.jobBackoffLimit=0";

  /// Runs on a fourth node, to show that the new operator has had time to act.
  private static final String WITNESS =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: witness}
      spec:
        nodeSelectors: {matchLabels: {kubernetes.io/hostname: node-3}}
        packages:
          script: {image: nodewright.internal/script, version: 1.1.0, interrupt: {type: reboot}}
      """;

  /// @param files when each file of the package and the agent was last written
  private record HostState(String bootId, Map<Path, Instant> files) {}

  private final TestFolder folder = new TestFolder();
  private final Sandbox sandbox = Sandbox.start(SandboxOptions.in(folder.path()).withNodes(4));
  private final KubernetesClient client = sandbox.client();

  StoppedRolloutUpgradeTest() throws IOException {}

  @AfterEach
  void close() {
    sandbox.close();
    folder.close();
  }

  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void noHostChangesUntilTheOwnerRetries() throws IOException {
    stopUnder(ReleaseBuild.provide(Release.FOURTH));
    NODES.forEach(this::returnToService);
    assertEquals(List.of(1, 0, 0), reboots());
    List<HostState> before = hosts();

    try (OperatorProcess _ = ChartRelease.install(sandbox, List.of(NO_RETRIES)).startOperator()) {
      sandbox.apply(WITNESS);
      awaitComplete("witness");

      assertEquals(List.of(), evicted(), "evictions");
      assertEquals(before, hosts());
      assertTrue(stopped());

      client.resourceList(failedJobs().toArray(Job[]::new)).delete();
      awaitComplete(NAME);
    }

    assertEquals(List.of("node-1", "node-2"), evicted());
    assertEquals(before.getFirst(), hosts().getFirst());
    assertEquals(List.of(1, 1, 1), reboots());
    for (String node : NODES) {
      Path proc = sandbox.node(node).liveRoot().orElseThrow().resolve("proc");
      assertTrue(Files.readString(proc.resolve("cmdline")).contains("iommu=pt"), node);
      assertEquals("10", Files.readString(proc.resolve("sys/vm/swappiness")).strip(), node);
    }
  }

  private void stopUnder(ReleaseBuild previous) throws IOException {
    ChartRelease installed =
        ChartRelease.install(
            sandbox,
            previous.root().resolve("chart"),
            List.of(NO_RETRIES, "controllerManager.manager.agent.tag=previous"));
    previous.addAgent(sandbox, installed.agentImage());
    NODES.forEach(node -> patch(node, "{\"metadata\": {\"labels\": {\"pool\": \"gpu\"}}}"));
    Path updateGrub = sandbox.node("node-1").file("/usr/local/sbin/update-grub");
    String working = Files.readString(updateGrub);
    Files.writeString(updateGrub, "#!/bin/sh\nexit 1\n");
    try (OperatorProcess _ = installed.startOperator(previous.classPath("operator"))) {
      sandbox.apply(
          Files.readString(SourceCheckout.root().resolve("samples/resources/kernel-tune.yaml")));
      Await.until("the rollout stops", TIMEOUT, () -> stopped() && !failedJobs().isEmpty());
    }
    Files.writeString(updateGrub, working);
  }

  private void returnToService(String node) {
    patch(node, "{\"spec\": {\"unschedulable\": false}}");
    sandbox.apply(
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: %1$s, namespace: default}
        spec:
          nodeName: %1$s
          automountServiceAccountToken: false
          containers: [{name: main, image: nodewright.local/workload}]
        """
            .formatted(node));
    Await.until(
        "the workload runs",
        TIMEOUT,
        () -> client.pods().inNamespace("default").withName(node).isReady());
  }

  private void patch(String node, String json) {
    client.nodes().withName(node).patch(PatchContext.of(PatchType.JSON_MERGE), json);
  }

  private List<Job> failedJobs() {
    return client.batch().v1().jobs().inAnyNamespace().list().getItems().stream()
        .filter(job -> JobViews.of(job).orElseThrow().phase() instanceof JobPhase.Failed)
        .toList();
  }

  private List<String> evicted() {
    return sandbox.workloads().ends().stream().map(WorkloadEnd::node).toList();
  }

  private List<Integer> reboots() throws IOException {
    List<Integer> counts = new ArrayList<>();
    for (String node : NODES) {
      counts.add(Collections.frequency(sandbox.node(node).systemctlCalls(), "reboot"));
    }
    return counts;
  }

  private List<HostState> hosts() throws IOException {
    List<HostState> hosts = new ArrayList<>();
    for (String node : NODES) {
      String bootId = client.nodes().withName(node).require().getStatus().getNodeInfo().getBootID();
      hosts.add(new HostState(bootId, files(sandbox.node(node))));
    }
    return hosts;
  }

  private static Map<Path, Instant> files(SandboxNode node) throws IOException {
    Map<Path, Instant> written = new TreeMap<>();
    for (Path root :
        Stream.of("/boot", "/etc/default", "/etc/sysctl.d", "/var/lib/skyhook")
            .map(node::file)
            .filter(Files::exists)
            .toList()) {
      try (Stream<Path> paths = Files.walk(root)) {
        for (Path file : paths.filter(Files::isRegularFile).toList()) {
          written.put(file, Files.getLastModifiedTime(file).toInstant());
        }
      }
    }
    return written;
  }

  private boolean stopped() {
    return status(NAME).trueCondition(RolloutStatus.STOPPED).isPresent();
  }

  private void awaitComplete(String name) {
    Await.until(name + " is complete", TIMEOUT, () -> status(name).status() == Status.COMPLETE);
  }

  private PublishedStatus status(String name) {
    return NodeWrightViews.of(client.resources(NodeWright.class).withName(name).require()).status();
  }
}
