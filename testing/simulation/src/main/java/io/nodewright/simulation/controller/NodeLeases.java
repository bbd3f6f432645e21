package io.nodewright.simulation.controller;

import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Tracks which kubelets are renewing their node leases. Individual renewals are not simulated,
/// only the times at which they stop and resume.
public final class NodeLeases {

  /// How long a lease may go without renewal before the node is considered unreachable.
  static final Duration GRACE = Duration.ofSeconds(50);

  private final EventQueue queue;
  private final Map<String, Instant> silentSince = new HashMap<>();
  private final List<Consumer<String>> listeners = new ArrayList<>();

  public NodeLeases(EventQueue queue) {
    this.queue = queue;
  }

  /// Records that the node's kubelet is renewing its lease from now on.
  public void renewed(String node) {
    silentSince.remove(node);
    notifyListeners(node);
  }

  /// Records that the node's kubelet has stopped renewing its lease.
  public void stopped(String node) {
    silentSince.putIfAbsent(node, queue.now());
    queue.after(GRACE, "node lease", () -> notifyListeners(node));
  }

  /// Whether the node's lease has not been renewed for at least [#GRACE].
  boolean expired(String node) {
    Instant since = silentSince.get(node);
    return since != null && !since.plus(GRACE).isAfter(queue.now());
  }

  void listen(Consumer<String> listener) {
    listeners.add(listener);
  }

  private void notifyListeners(String node) {
    listeners.forEach(each -> each.accept(node));
  }
}
