package io.nodewright.simulation.controller;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.simulation.server.ApiClient;
import io.nodewright.simulation.server.ApiServer;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.server.Metadata;
import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Deletes Pods that do not tolerate a `NoExecute` taint of their node, or whose toleration has
/// expired.
public final class TaintEvictionController {

  private static final Duration AT_ONCE = Duration.ofMillis(50);

  private final EventQueue queue;
  private final ApiServer server;
  private final ApiClient client;
  private final Map<String, EventQueue.Entry> due = new HashMap<>();

  private TaintEvictionController(EventQueue queue, ApiServer server) {
    this.queue = queue;
    this.server = server;
    this.client = server.as("taint-eviction-controller");
  }

  public static void start(EventQueue queue, ApiServer server) {
    TaintEvictionController it = new TaintEvictionController(queue, server);
    server.subscribe(Kind.NODE, it::nodeChanged);
    server.subscribe(Kind.POD, it::podChanged);
  }

  private void nodeChanged(Change<Node> change) {
    Node after = change.after();
    Node before = change.before();
    if (after == null) {
      return;
    }
    if (before != null && Objects.equals(before.getSpec(), after.getSpec())) {
      return;
    }
    for (Pod pod : server.list(Kind.POD)) {
      if (change.name().equals(pod.getSpec().getNodeName())) {
        scheduleEviction(after, pod);
      }
    }
  }

  private void podChanged(Change<Pod> change) {
    Pod pod = change.object();
    switch (change.type()) {
      case ADDED ->
          server
              .get(Kind.NODE, String.valueOf(pod.getSpec().getNodeName()))
              .ifPresent(node -> scheduleEviction(node, pod));
      case MODIFIED -> {}
      case DELETED -> cancel(pod.getMetadata().getUid());
    }
  }

  private void scheduleEviction(Node node, Pod pod) {
    String uid = pod.getMetadata().getUid();
    Optional<Duration> stay = Taints.toleratedFor(node, pod);
    if (stay.isEmpty()) {
      cancel(uid);
      return;
    }
    EventQueue.Entry known = due.get(uid);
    // A later taint does not restart the Pod's toleration timer.
    if (known == null || !known.pending()) {
      due.put(uid, queue.after(stay.get().plus(AT_ONCE), "taint eviction", () -> evict(pod)));
    }
  }

  private void cancel(String uid) {
    EventQueue.Entry known = due.remove(uid);
    if (known != null) {
      known.cancel();
    }
  }

  private void evict(Pod pod) {
    due.remove(pod.getMetadata().getUid());
    server
        .get(Kind.POD, pod.getMetadata().getName())
        .filter(each -> each.getMetadata().getUid().equals(pod.getMetadata().getUid()))
        .filter(each -> !Metadata.deleting(each))
        .ifPresent(
            each ->
                Disruptions.disrupt(
                    client,
                    each,
                    "DeletionByTaintManager",
                    "Taint manager: deleting due to NoExecute taint",
                    false,
                    -1,
                    queue.now()));
  }
}
