package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.simulation.server.Change;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Tracks the nodes on which a NodeWright's work has started but not finished. Only such work may
/// continue while an earlier NodeWright with `sequencing: all` is incomplete on other nodes.
final class NodesWithWorkInProgress {
  private record NodeWrightOnNode(String nodeWright, String node) {}

  private final Set<NodeWrightOnNode> underCordon = new HashSet<>();
  private final Set<NodeWrightOnNode> workedOn = new HashSet<>();
  private final ObservedFailures failures;

  NodesWithWorkInProgress(ObservedFailures failures) {
    this.failures = failures;
  }

  /// Call this before the change is applied to the cluster state.
  void apply(ClusterState state, Change<?> change) {
    if (change.before() == null && change.after() instanceof Job created) {
      state
          .views()
          .job(created)
          .filter(job -> !job.key().inspects())
          .ifPresent(job -> started(job.key().nodeWright(), state.nodes().get(job.key().node())));
    }
    if (!(change.after() instanceof Node after)) {
      return;
    }
    if (change.before() instanceof Node before && CheckContext.byOperator(change)) {
      underCordon.removeIf(
          work ->
              work.node().equals(change.name()) && cordons(before, work) && !cordons(after, work));
      PackageRecordChange.of(state, change).stream()
          .filter(PackageRecordChange::starts)
          .forEach(entry -> started(entry.nodeWright(), after));
    }
  }

  private void started(String nodeWright, @Nullable Node node) {
    if (node != null) {
      NodeWrightOnNode work = new NodeWrightOnNode(nodeWright, node.getMetadata().getName());
      workedOn.add(work);
      if (UncordonInvariant.cordoned(node)) {
        underCordon.add(work);
      }
    }
  }

  private static boolean cordons(Node node, NodeWrightOnNode work) {
    return NullDefaults.map(node.getMetadata().getAnnotations())
        .containsKey(Keys.cordon(work.nodeWright()));
  }

  /// Whether the NodeWright has unfinished work on the node, including a pending health check or
  /// work to fix a failed one.
  boolean on(String nodeWright, Node node) {
    NodeWrightOnNode work = new NodeWrightOnNode(nodeWright, node.getMetadata().getName());
    return (underCordon.contains(work) && UncordonInvariant.cordoned(node))
        || failedAfter(nodeWright, node);
  }

  /// Whether the node may have failed a health check after the NodeWright's work.
  boolean failedAfter(String nodeWright, Node node) {
    String name = node.getMetadata().getName();
    return everOn(nodeWright, name)
        && failures.mayBeUnhealthy(name)
        && NullDefaults.map(node.getMetadata().getAnnotations()).containsKey(Keys.UNVERIFIED);
  }

  boolean everOn(String nodeWright, String node) {
    return workedOn.contains(new NodeWrightOnNode(nodeWright, node));
  }
}
