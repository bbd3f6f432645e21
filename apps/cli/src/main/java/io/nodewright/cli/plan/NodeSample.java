package io.nodewright.cli.plan;

import io.nodewright.cli.plan.InterchangeableNodes.NodeClass;
import io.nodewright.engine.Decision;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.PublishedStatus;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Shows the engine only a subset of the nodes, so that the cost of a [Forecast] with small batches
/// stays linear in the number of nodes. Among idle nodes that differ only by name, the engine picks
/// in name order, so it only needs to see one more of them than fit in a batch. The rest are hidden
/// until their turn. Finished nodes are hidden in the same way.
final class NodeSample {
  private final ClusterModel cluster;
  private final Map<NodeClass, NavigableSet<String>> queues = new HashMap<>();
  private final Map<String, NodeClass> hidden = new HashMap<>();
  private @Nullable InterchangeableNodes rules;
  private List<Object> basis = List.of();
  private boolean suspended = true;

  NodeSample(ClusterModel cluster) {
    this.cluster = cluster;
  }

  /// Whether a decision made on the sample also holds for the whole cluster. It does not if, for
  /// example, it completes a revision or applies a config edit, which depends on all nodes.
  static boolean suffices(Decision decision) {
    return decision.own().stream()
        .allMatch(
            each ->
                each instanceof Action.WriteStatus
                    || each instanceof Action.RecordEvent
                    || onlyLogsAttempts(each));
  }

  private static boolean onlyLogsAttempts(Action action) {
    return action instanceof Action.UpdateRevision(var seen, _, var state)
        && seen.state().toBuilder().attempts(state.attempts()).build().equals(state);
  }

  boolean partial() {
    return !hidden.isEmpty();
  }

  /// The snapshot to pass to the engine.
  FleetSnapshot snapshot() {
    if (rules == null || !partial() || rules.approvals().isEmpty()) {
      return cluster.snapshot();
    }
    SortedMap<String, NodeWrightView> views = new TreeMap<>(cluster.nodeWrights().all());
    rules.approvals().stream()
        .map(NextApproval::forSample)
        .forEach(view -> views.put(view.name(), view));
    return cluster.snapshot(views);
  }

  /// Shows every node until [#resume].
  void showAll() {
    hidden.keySet().forEach(cluster.nodes()::show);
    hidden.clear();
    queues.clear();
    rules = null;
    suspended = true;
  }

  void resume() {
    suspended = false;
  }

  /// Shows the idle nodes that could join the next batch, and hides the other idle nodes.
  ///
  /// @param idle the NodeWrights that are no longer reconciled
  void update(Set<String> idle) {
    if (basisChanged(idle) || approvalInReach()) {
      showAll();
    }
    if (suspended) {
      return;
    }
    if (rules == null) {
      cluster.maintenance().resolveBudgets(cluster.nodes().all().values());
      rules = new InterchangeableNodes(cluster, idle);
    }
    Map<String, NodeClass> shown = rules.classify();
    Set<String> wanted = next(shown, rules);
    wanted.forEach(this::show);
    shown.keySet().removeAll(wanted);
    shown.forEach(this::hide);
    if (!shown.isEmpty()) {
      Set<String> visible = cluster.nodes().visible().keySet();
      for (NodeWrightView view : cluster.nodeWrights().all().values()) {
        cluster.nodeWrights().writeStatus(view, restrict(view.status(), visible));
      }
    }
  }

  /// Whether the nodes must be classified again. A NodeWright that has ended or been approved may
  /// no longer need all its nodes, and newly listed workloads can make equal nodes differ.
  private boolean basisChanged(Set<String> idle) {
    Map<String, String> approvals = new HashMap<>();
    cluster
        .nodeWrights()
        .all()
        .forEach((name, view) -> approvals.put(name, view.annotations().approved()));
    approvals.keySet().removeAll(idle);
    List<Object> before = basis;
    basis = List.of(approvals, cluster.pods().workloadsListed());
    return !basis.equals(before);
  }

  private boolean approvalInReach() {
    return rules != null
        && rules.approvals().stream()
            .anyMatch(each -> each.inReach(cluster.nodes().visible().values()));
  }

  /// The nodes to show: the first few by name of each class, whether or not they are hidden now,
  /// and the nodes that are sampled together with them.
  private Set<String> next(Map<String, NodeClass> shown, InterchangeableNodes classes) {
    long count = classes.largestBatch() + 1L;
    Map<NodeClass, NavigableSet<String>> candidates = new HashMap<>();
    queues.forEach(
        (key, queue) -> candidates.put(key, new TreeSet<>(queue.stream().limit(count).toList())));
    shown.forEach((name, key) -> candidates.computeIfAbsent(key, _ -> new TreeSet<>()).add(name));
    Set<String> next = new HashSet<>();
    for (NavigableSet<String> names : candidates.values()) {
      names.stream().limit(count).forEach(name -> next.addAll(classes.groups().sampledWith(name)));
    }
    return next;
  }

  private void hide(String name, NodeClass key) {
    cluster.nodes().hide(name);
    hidden.put(name, key);
    queues.computeIfAbsent(key, _ -> new TreeSet<>()).add(name);
  }

  private void show(String name) {
    NodeClass key = hidden.remove(name);
    if (key != null) {
      cluster.nodes().show(name);
      queues.computeIfPresent(
          key, (_, queue) -> queue.remove(name) && queue.isEmpty() ? null : queue);
    }
  }

  /// The engine expects every node in the status to be in the snapshot.
  private static PublishedStatus restrict(PublishedStatus status, Set<String> nodes) {
    return status.toBuilder()
        .nodeStatus(restrict(status.nodeStatus(), nodes))
        .nodeState(restrict(status.nodeState(), nodes))
        .nodePriority(restrict(status.nodePriority(), nodes))
        .nodeOrder(restrict(status.nodeOrder(), nodes))
        .nodeBootIds(restrict(status.nodeBootIds(), nodes))
        .build();
  }

  private static <V> SortedMap<String, V> restrict(Map<String, V> all, Set<String> nodes) {
    SortedMap<String, V> some = new TreeMap<>();
    nodes.stream().filter(all::containsKey).forEach(name -> some.put(name, all.get(name)));
    return some;
  }
}
