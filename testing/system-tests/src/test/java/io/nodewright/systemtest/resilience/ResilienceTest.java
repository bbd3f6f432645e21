package io.nodewright.systemtest.resilience;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.controller.port.RequestFailure;
import io.nodewright.controller.port.WriteFence;
import io.nodewright.operator.connection.Connection;
import io.nodewright.operator.leadership.FencedClient;
import io.nodewright.operator.leadership.Leadership;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.TestOperators;
import io.nodewright.sandbox.TestSandboxes;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Tests silent faults, such as a half-open watch or a stalled leader, on a real API server.
@Tag("sandbox")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ResilienceTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration STALL_TIMEOUT = Duration.ofSeconds(8);

  private final TestFolder folder = new TestFolder();
  private final Sandbox sandbox =
      TestSandboxes.startForOperator(SandboxOptions.in(folder.path()).withHollowNodes(1));
  private final KubernetesClient client =
      Connection.builder(sandbox.clientConfig(), TIMEOUT).build();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  ResilienceTest() throws IOException {}

  @AfterAll
  void close() {
    threads.shutdownNow();
    client.close();
    sandbox.close();
    folder.close();
  }

  @Test
  void aHalfOpenWatchIsReopenedAndMissesNothing() throws IOException {
    try (var proxy = new BlackholeProxy(client.getMasterUrl().getPort());
        var proxied =
            Connection.builder(
                    new ConfigBuilder(sandbox.clientConfig()).withMasterUrl(proxy.url()).build(),
                    Duration.ofSeconds(3))
                .build();
        var informer = proxied.namespaces().inform()) {
      proxy.silence();
      sandbox.createNamespace("created-while-silent");

      Await.until(
          "the informer catches up",
          TIMEOUT,
          () -> informer.getStore().getByKey("created-while-silent") != null);
    }
  }

  @Test
  @Tag("slow")
  void writesOutlastASlowWebhookUnlessTheFenceCloses() throws Exception {
    sandbox.createNamespace("slow");
    Await.until(
        "the ServiceAccount exists",
        TIMEOUT,
        () -> client.serviceAccounts().inNamespace("slow").withName("default").get() != null);
    WriteFence fence = WriteFence.closed(System::nanoTime, Duration.ofHours(1));
    List<Callable<Object>> ofDeposed = everyKindOfWrite(new FencedClient(client, fence), "deposed");
    List<Callable<Object>> ofLeader =
        everyKindOfWrite(new FencedClient(client, WriteFence.open()), "leader");
    try (SilentWebhook webhook = new SilentWebhook(sandbox, "slow")) {
      fence.renewed(System.nanoTime());
      List<Future<Object>> aborted = ofDeposed.stream().map(threads::submit).toList();
      webhook.awaitCalls(aborted.size());
      fence.close();

      for (Future<Object> write : threads.invokeAll(ofLeader)) {
        assertNotNull(write.get());
      }
      for (Future<Object> write : aborted) {
        assertEquals(
            RequestFailure.Kind.UNANSWERED,
            RequestFailure.of((KubernetesClientException) write.exceptionNow()).kind());
      }
    }
    assertEquals(
        List.of(
            "deposed-delete {}",
            "deposed-evict {}",
            "deposed-patch {}",
            "leader-create {}",
            "leader-patch {a=b}"),
        client.pods().inNamespace("slow").list().getItems().stream()
            .map(pod -> pod.getMetadata().getName() + " " + pod.getMetadata().getLabels())
            .toList());
  }

  @Test
  void theStandbyReplacesAWedgedLeader() throws Exception {
    String debugAddress = OperatorProcess.freeAddress();
    try (OperatorProcess leader =
        start(
            "wedged",
            "-XX:AOTMode=off -agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address="
                + debugAddress)) {
      Await.until("the first replica leads", TIMEOUT, () -> leads("wedged"));
      try (OperatorProcess standby = start("standby", "")) {
        VirtualMachine debugger = attach(debugAddress);
        debugger.allThreads().stream()
            .filter(thread -> thread.name().equals("reconcile"))
            .findFirst()
            .orElseThrow()
            .suspend();
        applyNodeWright("after-wedge");

        Await.until(
            "the rollout completes",
            TIMEOUT,
            () -> OperatorChecks.complete(sandbox, "after-wedge"));
        assertTrue(leads("standby"));
        assertEquals(500, OperatorChecks.liveness(leader));
        assertEquals(200, OperatorChecks.liveness(standby));
        debugger.dispose();
      }
    }
  }

  @Test
  @Tag("slow")
  void anApiOutageIsNotAStall() throws Exception {
    try (OperatorProcess operator = start("outage", "")) {
      Await.until("the replica leads", TIMEOUT, () -> leads("outage"));
      applyNodeWright("during-outage");
      // With their reconnect back-off, the watches can stay silent for a minute.
      TestOperators.allowCacheCorrections(operator);
      sandbox.stopApiServer();
      try {
        for (int second = 0; second < 3 * STALL_TIMEOUT.toSeconds(); second++) {
          assertEquals(200, OperatorChecks.liveness(operator));
          Thread.sleep(Duration.ofSeconds(1));
        }
      } finally {
        sandbox.startApiServer();
      }
      Await.until(
          "the rollout completes",
          TIMEOUT,
          () -> OperatorChecks.complete(sandbox, "during-outage"));
    }
  }

  private List<Callable<Object>> everyKindOfWrite(FencedClient writes, String name) {
    List.of("-patch", "-delete", "-evict").forEach(suffix -> sandbox.apply(pod(name + suffix)));
    String path = "/api/v1/namespaces/slow/pods/" + name;
    Map<String, Object> eviction =
        Map.of(
            "apiVersion",
            "policy/v1",
            "kind",
            "Eviction",
            "metadata",
            Map.of("name", name + "-evict"));
    return List.of(
        () -> writes.forWrite().resource(pod(name + "-create")).create(),
        () ->
            writes.patch(
                path + "-patch",
                PatchType.JSON_MERGE,
                "{\"metadata\":{\"labels\":{\"a\":\"b\"}}}",
                Pod.class),
        () -> writes.send("DELETE", path + "-delete", Map.of()),
        () -> writes.send("POST", path + "-evict/eviction", eviction));
  }

  private static String pod(String name) {
    return """
        apiVersion: v1
        kind: Pod
        metadata: {name: %s, namespace: slow}
        spec: {containers: [{name: main, image: nodewright.local/workload}]}
        """
        .formatted(name);
  }

  private void applyNodeWright(String name) {
    sandbox.apply(
        """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: %s}
        spec: {packages: {pkg: {version: 1.0.0, image: nodewright.local/pkg}}}
        """
            .formatted(name));
  }

  private OperatorProcess start(String name, String jvmOptions) throws IOException {
    OperatorProcess operator =
        OperatorProcess.replica(
            sandbox,
            name,
            "nodewright.local/agent:1",
            Map.of(
                "RECONCILE_STALL_TIMEOUT",
                STALL_TIMEOUT.toSeconds() + "s",
                "JAVA_TOOL_OPTIONS",
                jvmOptions));
    Await.until(name + " is ready", TIMEOUT, operator::ready);
    return operator;
  }

  private boolean leads(String name) {
    Lease lease =
        client.leases().inNamespace(OperatorProcess.NAMESPACE).withName(Leadership.LEASE).get();
    return lease != null && String.valueOf(lease.getSpec().getHolderIdentity()).startsWith(name);
  }

  private static VirtualMachine attach(String address) throws Exception {
    AttachingConnector connector =
        Bootstrap.virtualMachineManager().attachingConnectors().stream()
            .filter(each -> each.name().equals("com.sun.jdi.SocketAttach"))
            .findFirst()
            .orElseThrow();
    URI target = URI.create("tcp://" + address);
    Map<String, Connector.Argument> arguments = connector.defaultArguments();
    Objects.requireNonNull(arguments.get("hostname")).setValue(target.getHost());
    Objects.requireNonNull(arguments.get("port")).setValue(Integer.toString(target.getPort()));
    return connector.attach(arguments);
  }
}
