package io.nodewright.simulation.controller;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.simulation.server.ApiClient;
import io.nodewright.simulation.server.ApiServer;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;

/// The Pod garbage collector: force-deletes the Pods of a deleted node after 40 to 60 seconds.
public final class PodGarbageCollector {

  /// The collector runs every 20 seconds, and acts 40 seconds after it finds a node missing.
  private static final Duration PERIOD = Duration.ofSeconds(20);

  private static final Duration QUARANTINE = Duration.ofSeconds(40);

  private final EventQueue queue;
  private final ApiServer server;
  private final ApiClient client;

  private PodGarbageCollector(EventQueue queue, ApiServer server) {
    this.queue = queue;
    this.server = server;
    this.client = server.as("pod-garbage-collector");
  }

  public static void start(EventQueue queue, ApiServer server) {
    PodGarbageCollector it = new PodGarbageCollector(queue, server);
    server.subscribe(Kind.NODE, it::nodeChanged);
    server.subscribe(Kind.POD, it::podChanged);
  }

  private void nodeChanged(Change<Node> change) {
    if (change.type() == Change.Type.DELETED) {
      checkLater(change.name());
    }
  }

  private void podChanged(Change<Pod> change) {
    if (change.type() == Change.Type.ADDED) {
      String node = change.object().getSpec().getNodeName();
      if (node != null && server.get(Kind.NODE, node).isEmpty()) {
        checkLater(node);
      }
    }
  }

  private void checkLater(String node) {
    long past = queue.now().toEpochMilli() % PERIOD.toMillis();
    Duration untilSeen = PERIOD.minusMillis(past);
    queue.after(untilSeen.plus(QUARANTINE), "pod collection", () -> collect(node));
  }

  private void collect(String node) {
    if (server.get(Kind.NODE, node).isPresent()) {
      return;
    }
    for (Pod pod : server.list(Kind.POD)) {
      if (node.equals(pod.getSpec().getNodeName())) {
        Disruptions.disrupt(
            client, pod, "DeletionByPodGC", "PodGC: node no longer exists", true, 0, queue.now());
      }
    }
  }
}
