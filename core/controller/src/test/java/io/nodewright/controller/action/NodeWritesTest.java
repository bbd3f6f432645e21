package io.nodewright.controller.action;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.api.Keys;
import io.nodewright.controller.FakeKubeApi;
import io.nodewright.controller.TestSchedulers;
import io.nodewright.controller.cache.Caches;
import io.nodewright.controller.cache.TestCaches;
import io.nodewright.controller.port.RequestFailure;
import io.nodewright.controller.publish.EventWriter;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.rollout.Taint;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Covers live reads that confirm a node's state, and taint patches that the API server rejects.
class NodeWritesTest {

  private static final String PATCH = "PATCH /api/v1/nodes/n1";

  private final FakeKubeApi server = new FakeKubeApi();
  private final Caches caches = TestCaches.empty();
  private final EventWriter events = new EventWriter(server, TestSchedulers.inline(), "operator-0");
  private final NodeWrites writes =
      new NodeWrites(
          server,
          caches,
          new RejectedCreates(Clock.systemUTC(), _ -> {}),
          events,
          Clock.systemUTC());

  @Test
  @DisplayName("nodes that are missing from both the cache and the API server are confirmed gone")
  void gone() {
    assertEquals(Outcome.UNCHANGED, writes.confirmGone(confirm("n1", "n2")));
    assertEquals(2, server.requests().size());
  }

  @Test
  @DisplayName("a node that exists but is not cached is added to the cache and ends the sequence")
  void existsButIsNotCached() {
    server.answers("GET /api/v1/nodes/n2", node("n2"));

    assertEquals(
        new Outcome.Deferred("nodes missing from the cache: n2"),
        writes.confirmGone(confirm("n1", "n2")));
    assertTrue(caches.nodes().view("n2").isPresent());
    assertEquals(false, caches.nodes().view("n1").isPresent());
  }

  @Test
  @DisplayName("a failed read does not confirm that a node is gone")
  void failedRead() {
    server.refuses("GET /api/v1/nodes/n1", new StatusBuilder().withCode(503));

    assertThrows(KubernetesClientException.class, () -> writes.confirmGone(confirm("n1")));
  }

  @Test
  @DisplayName("an unchanged node is confirmed")
  void unchangedNode() {
    server.answers("GET /api/v1/nodes/n1", node("n1"));

    assertEquals(Outcome.UNCHANGED, writes.confirm(confirmAsSeen()));
  }

  @Test
  @DisplayName("a changed node updates the cache and ends the sequence")
  void changedNode() {
    Node now = node("n1");
    now.getMetadata().setAnnotations(Map.of(Keys.PREFIX + "status_tuning", "complete"));
    server.answers("GET /api/v1/nodes/n1", now);

    assertEquals(
        new Outcome.Deferred("the node was modified concurrently"),
        writes.confirm(confirmAsSeen()));
    assertEquals("complete", caches.nodes().view("n1").orElseThrow().record("tuning").statusText());
  }

  @Test
  @DisplayName("a deleted or recreated node ends the sequence")
  void deletedOrRecreatedNode() {
    assertEquals(
        new Outcome.Deferred("the node was modified concurrently"),
        writes.confirm(confirmAsSeen()));

    Node another = node("n1");
    another.getMetadata().setUid("another");
    server.answers("GET /api/v1/nodes/n1", another);
    assertEquals(
        new Outcome.Deferred("the node was modified concurrently"),
        writes.confirm(confirmAsSeen()));
  }

  @Test
  @DisplayName("a deleted node is patched only once and then removed from the cache")
  void deletedBeforeThePatch() {
    caches.nodes().write(() -> node("n1"));

    var failed = assertThrows(KubernetesClientException.class, this::taint);
    assertEquals(RequestFailure.Kind.PRECONDITION, RequestFailure.of(failed).kind());
    assertEquals(1, patches());

    writes.reread(TestActions.aNode("n1"));
    assertTrue(caches.nodes().view("n1").isEmpty());
  }

  @Test
  @DisplayName("a rejected taint emits an event on the node")
  void aTaintThatIsNotAllowed() {
    server.refuses(
        PATCH,
        new StatusBuilder()
            .withCode(422)
            .withMessage("nodes \"n1\" is forbidden: ValidatingAdmissionPolicy 'p' denied request")
            .withNewDetails()
            .withKind("nodes")
            .withName("n1")
            .endDetails());

    assertThrows(KubernetesClientException.class, this::taint);

    String event = server.events().getFirst();
    assertTrue(event.contains("\"reason\":\"AutoTaint\""), event);
    assertTrue(event.contains("[tuning] cannot apply taint gate=yes:NoSchedule: nodes"), event);
    assertEquals(1, patches(), "no fallback patch is sent");
  }

  @Test
  @DisplayName("a failed JSON Patch test is not a rejection and emits no event")
  void failedPatchTest() {
    server.refuses(
        PATCH,
        new StatusBuilder()
            .withCode(422)
            .withReason("Invalid")
            .withMessage("the server rejected our request due to an error in our request")
            .withNewDetails()
            .endDetails());

    assertThrows(KubernetesClientException.class, this::taint);

    assertEquals(List.of(), server.events());
  }

  private long patches() {
    return server.requests().stream().filter(request -> request.line().equals(PATCH)).count();
  }

  private Outcome taint() {
    return writes.taint(
        new Action.TaintNode(
            TestActions.aNode("n1"),
            TestActions.aNodeWright(),
            new Taint("gate", "yes", "NoSchedule")),
        new SequenceContext(List.of()));
  }

  private static Action.ConfirmNode confirmAsSeen() {
    return new Action.ConfirmNode(TestActions.aNode("n1"), "tuning");
  }

  private static Action.ConfirmGone confirm(String... nodes) {
    return new Action.ConfirmGone(new TreeSet<>(List.of(nodes)));
  }

  private static Node node(String name) {
    return new NodeBuilder()
        .withNewMetadata()
        .withName(name)
        .withUid("uid-of-" + name)
        .withResourceVersion("7")
        .endMetadata()
        .build();
  }
}
