package io.nodewright.systemtest.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.Keys;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.status.Status;
import io.nodewright.sandbox.OperatorProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The real operator reports to a loopback receiver and a real Alertmanager, and is killed
/// meanwhile.
@Tag("sandbox")
@Tag("slow")
class NotificationsTest {
  private static final String SCRIPT =
      "#!/bin/bash\n[ ! -e /etc/broken ] || { echo host is broken; exit 1; }\n";
  private static final String FAILING = "#!/bin/bash\necho no such driver >&2; exit 3\n";
  private static final String URL_SECRET = "/T0-hidden";

  private final List<JsonNode> refused = new CopyOnWriteArrayList<>();
  private final List<JsonNode> accepted = new CopyOnWriteArrayList<>();
  private volatile boolean accepting;

  private final HttpServer receiver;
  private final Map<String, String> settings = new TreeMap<>();

  NotificationsTest(@TempDir Path secrets) throws IOException {
    receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext(URL_SECRET, this::receive);
    receiver.start();
    Files.writeString(
        Files.createDirectory(secrets.resolve("bus")).resolve("url"),
        "http://127.0.0.1:" + receiver.getAddress().getPort() + URL_SECRET);
    settings.put("NOTIFICATIONS", "bus=cloudevents,missing=slack");
    settings.put("NOTIFICATIONS_DIR", secrets.toString());
    settings.put("JOB_BACKOFF_LIMIT", "0");
  }

  @AfterEach
  void stop() {
    receiver.stop(0);
  }

  @Test
  void twoReplicasSendEachNotificationOnceThroughAFailover() throws IOException {
    accepting = true;
    settings.put("NOTIFICATIONS", "bus=cloudevents");
    try (RolloutCluster cluster = cluster(1)) {
      cluster.until("the first replica leads", () -> !outbox(cluster).isEmpty());
      try (OperatorProcess standby =
          OperatorProcess.replica(cluster.sandbox(), "standby", RolloutCluster.AGENT, settings)) {
        cluster.until("the standby is ready", standby::ready);
        apply(cluster, "bad", "", "version: 2.0.0");
        cluster.until(
            "the stall is stored as delivered",
            () -> types("bad").contains("stalled") && !outbox(cluster).contains("STALLED"));

        cluster.operator().kill();
        cluster
            .client()
            .resources(NodeWright.class)
            .withName("bad")
            .subresource("status")
            .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\":null}");
        apply(cluster, "last", "priority: 1", "version: 1.0.0");
        cluster.until("the standby reports", () -> types("last").contains("completed"));

        assertEquals(List.of("started", "stalled"), types("bad"));
        assertEquals(List.of("started", "completed"), types("last"));
      }
    }
  }

  @Test
  void everyTypeArrivesOnceThroughARestart() throws IOException {
    settings.put("LEADER_ELECTION", "false"); // the restart would wait for the lease
    try (RolloutCluster cluster = cluster(2)) {
      cluster.until("notifications are enabled", () -> !outbox(cluster).isEmpty());
      causeEveryType(cluster);

      cluster.operator().kill();
      accepting = true;
      cluster.operator().restart();
      // The queue is ordered, so anything that the restart repeated would precede this rollout.
      cluster.until("the backlog is being sent", () -> !accepted.isEmpty());
      apply(cluster, "last", "", "version: 1.0.0");
      cluster.until("the last rollout is reported", () -> !types("last").isEmpty());

      assertEquals(
          List.of(
              "started",
              "awaiting-approval",
              "completed",
              "started",
              "rolled-back",
              "completed",
              "drifted"),
          types("app"));
      assertEquals(List.of("started", "stalled"), types("bad"));
      assertEquals(Set.of(accepted.getFirst()), Set.copyOf(refused));
      assertFalse(
          (Files.readString(cluster.operator().log()) + outbox(cluster)).contains(URL_SECRET));
    }
  }

  @Test
  void aRebootingNodeKeepsItsSilenceThroughARestartAndNeedsNoAlertmanager(@TempDir Path folder)
      throws IOException {
    LocalAlertmanager alertmanager = new LocalAlertmanager(folder);
    settings.put("ALERTMANAGER_URL", alertmanager.url());
    try (RolloutCluster cluster = cluster(1)) {
      cluster.apply(
          """
     apiVersion: nodewright.nvidia.com/v1alpha1
     kind: MaintenancePolicy
     metadata: {name: fleet}
     spec: {silence: {}}
     """);
      cluster.sandbox().node("node-0").stayDown();
      apply(cluster, "app", "", "version: 1.0.0, interrupt: {type: reboot}");
      cluster.until(
          "the node is down and silenced",
          () ->
              cluster.sandbox().node("node-0").liveRoot().isEmpty()
                  && alertmanager.silences().size() == 2);

      cluster.operator().kill();
      List<JsonNode> before = alertmanager.silences();
      cluster.operator().restart();
      cluster.until(
          "both silences are renewed", () -> Collections.disjoint(before, alertmanager.silences()));
      assertEquals(2, alertmanager.silences().size());
      assertTrue(alertmanager.mutes(Map.of("node", "node-0")));

      alertmanager.close();
      cluster.sandbox().node("node-0").comeBack();
      cluster.await("app", Status.COMPLETE);
    } finally {
      alertmanager.close();
    }
  }

  private static void causeEveryType(RolloutCluster cluster) throws IOException {
    String rollout = "rollout: {pauseAt: [1], onFailure: Rollback}";
    apply(cluster, "app", rollout, "version: 1.0.0, recheck: {every: 10s}");
    awaitQueued(cluster, "AWAITING_APPROVAL");
    String step = cluster.status("app").rollout().pendingApproval();
    cluster
        .client()
        .resources(NodeWright.class)
        .withName("app")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"annotations\":{\"%s\":\"%s\"}}}".formatted(Keys.APPROVED, step));
    awaitQueued(cluster, "COMPLETED");
    apply(cluster, "app", rollout, "version: 2.0.0");
    awaitQueued(cluster, "RollbackComplete");
    Files.writeString(cluster.sandbox().node("node-1").file("/etc/broken"), "");
    apply(cluster, "bad", "priority: 900", "version: 2.0.0");
    awaitQueued(cluster, "DRIFTED");
    awaitQueued(cluster, "STALLED");
  }

  private RolloutCluster cluster(int nodes) throws IOException {
    return new RolloutCluster(options -> options.withNodes(nodes), settings)
        .image("pkg", "1.0.0", TrivialPackage.files("1.0.0", SCRIPT))
        .image("pkg", "2.0.0", TrivialPackage.files("2.0.0", FAILING));
  }

  private static void apply(
      RolloutCluster cluster, String name, String specField, String packageFields) {
    cluster.apply(
        """
    apiVersion: nodewright.nvidia.com/v1alpha1
    kind: NodeWright
    metadata: {name: %s}
    spec:
      %s
      packages: {pkg: {image: nodewright.local/pkg, %s}}
    """
            .formatted(name, specField, packageFields));
  }

  private static void awaitQueued(RolloutCluster cluster, String word) {
    try {
      cluster.until(word + " is queued", () -> outbox(cluster).contains(word));
    } catch (AssertionError e) {
      throw new AssertionError("the outbox lacks " + word + ": " + outbox(cluster), e);
    }
  }

  private static String outbox(RolloutCluster cluster) {
    ConfigMap stored =
        cluster
            .client()
            .configMaps()
            .inNamespace(OperatorProcess.NAMESPACE)
            .withName("nodewright-notifications")
            .get();
    return stored == null ? "" : stored.getData().toString();
  }

  private List<String> types(String nodeWright) {
    return accepted.stream()
        .filter(each -> each.path("subject").asString().equals(nodeWright))
        .map(each -> each.path("type").asString().replace("io.nodewright.rollout.", ""))
        .toList();
  }

  private void receive(HttpExchange exchange) throws IOException {
    boolean accept = accepting;
    (accept ? accepted : refused).add(JsonMapper.shared().readTree(exchange.getRequestBody()));
    exchange.sendResponseHeaders(accept ? 202 : 503, -1);
    exchange.close();
  }
}
