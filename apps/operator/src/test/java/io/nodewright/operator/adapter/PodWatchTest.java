package io.nodewright.operator.adapter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodListBuilder;
import io.nodewright.api.Keys;
import io.nodewright.api.seen.PodWatch;
import io.nodewright.api.seen.PodWatches;
import io.nodewright.controller.cache.PodCaches;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.operator.FakeApiServer;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Pod watches, against a fake HTTP API server.
class PodWatchTest {

  private static final String PODS = "GET /api/v1/pods";

  private final FakeApiServer server = new FakeApiServer();
  private final PodWatches watches =
      new PodCaches(
          new Fabric8Api(server.client(), server.leaderClient()), "nodewright", this::onChange);
  private final BlockingQueue<String> notifications = new LinkedBlockingQueue<>();
  private final AtomicInteger count = new AtomicInteger();

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  @DisplayName("a watch is synced only after its initial list")
  void syncedAfterTheInitialList() throws InterruptedException {
    PodWatch unanswered = watches.ofSelector(LabelSelector.EVERYTHING, this::onChange);
    server.awaitRequest(request -> request.line().equals(PODS));
    assertFalse(unanswered.known());
    unanswered.close();

    list(pod("web", "1"), pod("db", "2"));
    PodWatch watch = watches.ofSelector(LabelSelector.EVERYTHING, this::onChange);
    until(watch::known);
    until(() -> names(watch).equals(List.of("db", "web")));
    watch.close();
  }

  @Test
  @DisplayName("a node's pods are listed across all namespaces, in pages")
  void ofANode() throws InterruptedException {
    list();
    watches.ofNode("n1", this::onChange).close();

    String query = server.awaitRequest(request -> request.query().contains("nodeName")).query();
    assertTrue(query.contains("labelSelector=!" + Keys.PACKAGE), query);
    assertTrue(query.contains("fieldSelector=spec.nodeName=n1"), query);
    assertTrue(query.contains("limit=" + KubeApi.PAGE_SIZE), query);
  }

  @Test
  @DisplayName("protected pods are listed by label selector, on all nodes")
  void ofASelector() throws InterruptedException {
    list();
    TreeMap<String, String> labels = new TreeMap<>();
    labels.put("kind", "training");
    watches.ofSelector(new LabelSelector(labels, List.of()), this::onChange).close();

    String query = server.awaitRequest(request -> request.line().equals(PODS)).query();
    assertTrue(query.contains("labelSelector=kind=training"), query);
  }

  @Test
  @DisplayName("only relevant changes notify the listener; a new pod IP does not")
  void changes() throws InterruptedException {
    list(pod("web", "1"));
    PodWatch watch = watches.ofSelector(LabelSelector.EVERYTHING, this::onChange);
    until(() -> watch.known() && count.get() == 2); // the pod and the end of the list

    Pod moved = pod("web", "3");
    moved.getStatus().setPodIP("10.0.0.9");
    server.sendWatchEvent("MODIFIED", moved);
    server.sendWatchEvent("ADDED", pod("db", "4"));
    until(() -> names(watch).equals(List.of("db", "web")) && count.get() > 2);
    assertEquals(3, count.get(), "only the new pod triggers a notification");

    server.sendWatchEvent("DELETED", pod("web", "5"));
    until(() -> names(watch).equals(List.of("db")));
    watch.close();
  }

  @Test
  @DisplayName("an unscheduled pod is ignored")
  void onNoNode() throws InterruptedException {
    Pod pending = pod("pending", "1");
    pending.getSpec().setNodeName(null);
    list(pending, pod("web", "2"));
    PodWatch watch = watches.ofSelector(LabelSelector.EVERYTHING, this::onChange);

    until(() -> watch.known() && names(watch).equals(List.of("web")));
    watch.close();
  }

  private void onChange() {
    count.incrementAndGet();
    notifications.add("news");
  }

  private void list(Pod... pods) {
    server.answers(
        PODS,
        new PodListBuilder()
            .withNewMetadata()
            .withResourceVersion("10")
            .endMetadata()
            .withItems(pods)
            .build());
  }

  /// Rechecks the condition only after a notification, so a missed notification fails the test.
  private void until(BooleanSupplier holds) throws InterruptedException {
    while (!holds.getAsBoolean()) {
      assertNotNull(notifications.poll(20, TimeUnit.SECONDS), "no notification arrived");
    }
  }

  private static List<String> names(PodWatch watch) {
    return watch.pods().stream().map(pod -> pod.ref().name()).sorted().toList();
  }

  private static Pod pod(String name, String version) {
    return new PodBuilder()
        .withNewMetadata()
        .withName(name)
        .withNamespace("work")
        .withUid("uid-of-" + name)
        .withResourceVersion(version)
        .endMetadata()
        .withNewSpec()
        .withNodeName("n1")
        .endSpec()
        .withNewStatus()
        .withPhase("Running")
        .endStatus()
        .build();
  }

  @Test
  void anEmptyListMakesTheWatchKnown() throws InterruptedException {
    list();
    PodWatch watch = watches.ofSelector(LabelSelector.EVERYTHING, this::onChange);
    until(watch::known);
    assertEquals(List.of(), watch.pods());
    watch.close();
  }
}
