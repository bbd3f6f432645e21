package io.nodewright.cli.plan;

import io.nodewright.engine.Decision;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Keeps a [Forecast] with small batches linear in the number of nodes. Of idle nodes that differ
/// only by name, the engine takes the first, so it is shown one more of them than a batch can take.
/// The others wait in queues, as do the nodes that have finished.
final class NodeSample {
  private final ClusterModel cluster;
  private final Map<List<Object>, NavigableSet<String>> hidden = new HashMap<>();
  private @Nullable InterchangeableNodes rules;
  private Map<String, String> basis = Map.of();
  private boolean suspended = true;

  NodeSample(ClusterModel cluster) {
    this.cluster = cluster;
  }

  /// Whether the decision concerns only the nodes that it saw. One that completes a revision or
  /// delivers a config edit depends on all of them.
  static boolean suffices(Decision decision) {
    return decision.own().stream()
        .allMatch(each -> each instanceof Action.WriteStatus || each instanceof Action.RecordEvent);
  }

  boolean partial() {
    return !hidden.isEmpty();
  }

  /// Shows every node until [#resume].
  void showAll() {
    hidden.values().forEach(queue -> queue.forEach(cluster.nodes()::show));
    hidden.clear();
    rules = null;
    suspended = true;
  }

  void resume() {
    suspended = false;
  }

  /// Hides the idle nodes that are not next, and shows those that are.
  ///
  /// @param idle the NodeWrights that are no longer reconciled
  void update(Set<String> idle) {
    // A NodeWright that ends or passes its last approval may no longer need all its nodes.
    Map<String, String> approvals = new HashMap<>();
    cluster
        .nodeWrights()
        .all()
        .forEach((name, view) -> approvals.put(name, view.annotations().approved()));
    approvals.keySet().removeAll(idle);
    if (!approvals.equals(basis)) {
      basis = approvals;
      showAll();
    }
    if (suspended) {
      return;
    }
    if (rules == null) {
      cluster.maintenance().resolveBudgets(cluster.nodes().all().values());
      rules = new InterchangeableNodes(cluster, idle);
    }
    Map<List<Object>, NavigableSet<String>> shown = rules.group();
    hidden.keySet().forEach(key -> shown.putIfAbsent(key, new TreeSet<>()));
    boolean shrunk = false;
    for (var group : shown.entrySet()) {
      shrunk |=
          keepFirst(
              rules.largestBatch() + 1L,
              group.getValue(),
              hidden.computeIfAbsent(group.getKey(), _ -> new TreeSet<>()));
    }
    hidden.values().removeIf(Set::isEmpty);
    if (shrunk) {
      Set<String> visible = cluster.nodes().visible().keySet();
      for (NodeWrightView view : cluster.nodeWrights().all().values()) {
        cluster
            .nodeWrights()
            .writeStatus(view, MidBatchFastForward.restrict(view.status(), visible));
      }
    }
  }

  /// Shows the first `count` names of both sets, and returns whether it hid any.
  private boolean keepFirst(long count, NavigableSet<String> shown, NavigableSet<String> queue) {
    boolean shrunk = false;
    while (true) {
      if (shown.size() > count) {
        cluster.nodes().hide(shown.last());
        queue.add(shown.removeLast());
        shrunk = true;
      } else if (!queue.isEmpty()
          && (shown.size() < count || queue.first().compareTo(shown.last()) < 0)) {
        cluster.nodes().show(queue.first());
        shown.add(queue.removeFirst());
      } else {
        return shrunk;
      }
    }
  }
}
