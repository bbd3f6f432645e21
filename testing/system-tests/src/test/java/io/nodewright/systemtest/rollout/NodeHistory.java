package io.nodewright.systemtest.rollout;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.nodewright.api.Keys;
import java.util.ArrayList;
import java.util.List;

/// Watches one node, and records its runtime-required taint and status at each update.
final class NodeHistory implements AutoCloseable {
  private final List<Observation> all = new ArrayList<>();
  private final Watch watch;

  NodeHistory(KubernetesClient client, String node, String nodeWright) {
    watch =
        client
            .nodes()
            .withName(node)
            .watch(
                new Watcher<>() {
                  @Override
                  public void eventReceived(Action action, Node seen) {
                    if (action != Action.DELETED) {
                      note(seen, nodeWright);
                    }
                  }

                  @Override
                  public void onClose(WatcherException cause) {
                    throw new IllegalStateException("the watch of " + node + " broke", cause);
                  }
                });
  }

  private synchronized void note(Node node, String nodeWright) {
    var annotations = node.getMetadata().getAnnotations();
    all.add(
        new Observation(
            node.getSpec().getTaints().stream()
                .anyMatch(taint -> taint.getKey().equals(Keys.GROUP)),
            annotations != null
                && annotations.keySet().stream().anyMatch(key -> key.startsWith(Keys.PREFIX)),
            annotations == null ? "" : annotations.getOrDefault(Keys.status(nodeWright), "")));
  }

  /// The observed states, oldest first.
  synchronized List<Observation> all() {
    return List.copyOf(all);
  }

  @Override
  public void close() {
    watch.close();
  }

  /// The node at one update.
  ///
  /// @param tainted whether it has the runtime-required taint
  /// @param annotated whether it has any NodeWright annotation
  /// @param status its status for the NodeWright; empty if there is none
  record Observation(boolean tainted, boolean annotated, String status) {}
}
