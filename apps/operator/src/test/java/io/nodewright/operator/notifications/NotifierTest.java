package io.nodewright.operator.notifications;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.nodewright.controller.port.SystemScheduler;
import io.nodewright.controller.port.WriteFence;
import io.nodewright.engine.revision.RevisionState;
import io.nodewright.operator.FakeApiServer;
import io.nodewright.operator.adapter.Fabric8Api;
import io.nodewright.operator.metrics.DeliveryMetrics;
import io.nodewright.operator.settings.NotificationSettings;
import io.nodewright.operator.settings.OperatorSettings;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Delivery to a loopback server, with time and background tasks under the test's control.
class NotifierTest {
  private static final String CREATE = "POST /api/v1/namespaces/nodewright/configmaps";
  private static final String PATCH =
      "PATCH /api/v1/namespaces/nodewright/configmaps/" + OutboxStore.NAME;
  private static final ConfigMap STORED =
      new ConfigMapBuilder()
          .withNewMetadata()
          .withUid("u")
          .withResourceVersion("1")
          .endMetadata()
          .build();

  @AutoClose private final FakeApiServer api = new FakeApiServer();
  private final RolloutFixture rollout = new RolloutFixture();
  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final WriteFence fence = WriteFence.closed(() -> 0, Duration.ofSeconds(1));
  private final List<Runnable> tasks = new ArrayList<>();
  private final List<String> received = new CopyOnWriteArrayList<>();
  private final HttpServer server;
  private final Path secrets;
  private final Notifier notifier;

  NotifierTest(@TempDir Path secrets) throws Exception {
    this.secrets = secrets;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::respond);
    server.start();
    api.answers(CREATE, STORED);
    api.answers(PATCH, STORED);
    fence.renewed(0);
    notifier =
        new Notifier(
            OperatorSettings.from(
                Map.of(
                    "AGENT_IMAGE",
                    "agent:1",
                    "NOTIFICATIONS",
                    "a=slack,b=slack",
                    "NOTIFICATIONS_DIR",
                    secrets.toString())),
            new Fabric8Api(api.client(), api.leaderClient()),
            fence,
            new ManualScheduler(),
            new DeliveryMetrics(registry));
    poll(1);
    rollout.revision(1, 1, RevisionState.Result.COMPLETE); // causes two notifications
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void aReceiverThatHangsDelaysNoOther() throws IOException {
    respondWith("a", 200);
    respondWith("b", 202);
    notifier.poll(rollout.observed());
    tasks.removeFirst();
    poll(5);
    assertEquals(List.of("202", "202"), received);
  }

  @ParameterizedTest(name = "HTTP {0} gets {1} requests in a minute, counted as {2}")
  @CsvSource({
    "204, 2, delivered",
    "400, 2, dropped",
    "404, 5, failed",
    "503, 5, failed",
    "429, 2, failed"
  })
  void responses(int status, int requests, String result) throws IOException {
    respondWith("a", status);
    poll(60);
    assertEquals(requests, received.size());
    assertEquals(requests, count("a", result));
  }

  @Test
  void aRotatedSecretGetsTheBacklog() throws IOException {
    respondWith("a", 410);
    poll(1);
    respondWith("a", 200);
    Files.writeString(secrets.resolve("a/token"), "new");
    poll(10);
    assertEquals(List.of("410", "200 Bearer new", "200 Bearer new"), received);
  }

  @Test
  void retriesWriteNothingAndEnd() {
    poll(1);
    int requests = api.requests().size();
    poll(600);
    assertEquals(requests, api.requests().size());
    rollout.pass(Outbox.RETENTION);
    poll(600);
    assertEquals(2, count("a", "dropped"));
    assertEquals(requests + 1, api.requests().size());
  }

  @Test
  void nothingIsSentUntilItIsStored() throws IOException {
    respondWith("a", 200);
    api.refuses(PATCH, new StatusBuilder().withCode(403).withMessage("denied"));
    poll(5);
    assertEquals(List.of(), received);
    api.answers(PATCH, STORED);
    poll(20);
    assertEquals(List.of("200", "200"), received);
  }

  @Test
  void aReplicaStopsRetryingWhenItStopsLeading() throws IOException {
    respondWith("a", 503);
    poll(1);
    fence.close();
    poll(5);
    assertEquals(List.of("503"), received);
  }

  @ParameterizedTest
  @ValueSource(strings = {"{", "{}", "null", "{\"reported\":{},\"queue\":[{}]}"})
  void aDamagedOutboxReadsAsMissing(String text) {
    api.answers(
        PATCH.replace("PATCH", "GET"), STORED.toBuilder().addToData("outbox.json", text).build());
    assertEquals(
        Optional.empty(),
        new OutboxStore(new Fabric8Api(api.client(), api.leaderClient()), "nodewright").read());
  }

  @ParameterizedTest
  @CsvSource({
    "hidden words, url is invalid",
    "ftp://HOST/hidden, url is invalid",
    "http://me:hidden@HOST/, keys username and password",
    "http://HOST/hidden, connection was closed"
  })
  void anErrorNeverQuotesTheUrl(String url, String problem) throws IOException {
    server.createContext("/hidden", HttpExchange::close);
    Files.writeString(secrets.resolve("url"), url.replace("HOST", address()));
    Notification notification =
        new MilestoneDetector(rollout.observed().getFirst(), List.of(), rollout.now)
            .due()
            .getFirst();
    String error =
        new Webhook(secrets, NotificationSettings.Format.SLACK, "").post(notification).error();
    assertTrue(error.contains(problem) && !error.contains("hidden"), error);
  }

  private void poll(int seconds) {
    for (int i = 0; i < seconds; i++) {
      notifier.poll(rollout.observed());
      tasks.forEach(Runnable::run);
      tasks.clear();
      rollout.pass(Duration.ofSeconds(1));
    }
  }

  private String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  private void respondWith(String receiver, int status) throws IOException {
    Files.writeString(
        Files.createDirectories(secrets.resolve(receiver)).resolve("url"),
        "http://" + address() + "/" + status + "\n");
  }

  private void respond(HttpExchange exchange) throws IOException {
    String status = exchange.getRequestURI().getPath().substring(1);
    String authorization = exchange.getRequestHeaders().getFirst("Authorization");
    received.add(authorization == null ? status : status + " " + authorization);
    exchange.getResponseHeaders().add("Retry-After", status.equals("429") ? "45" : "soon");
    exchange.sendResponseHeaders(Integer.parseInt(status), -1);
    exchange.close();
  }

  private int count(String receiver, String result) {
    return registry.scrape().stream()
        .filter(CounterSnapshot.class::isInstance)
        .flatMap(each -> ((CounterSnapshot) each).getDataPoints().stream())
        .filter(each -> each.getLabels().equals(Labels.of("receiver", receiver, "result", result)))
        .mapToInt(each -> (int) each.getValue())
        .sum();
  }

  private final class ManualScheduler extends SystemScheduler {
    @Override
    public Instant instant() {
      return rollout.now;
    }

    @Override
    public void after(Duration delay, Runnable task) {
      tasks.add(task);
    }
  }
}
