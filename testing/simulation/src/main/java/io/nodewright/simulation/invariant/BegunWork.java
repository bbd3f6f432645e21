package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.Keys;
import io.nodewright.api.value.NullDefaults;
import io.nodewright.simulation.node.HealthLabel;
import io.nodewright.simulation.server.Change;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Tracks the nodes on which a NodeWright's work has started but not finished. Only such work may
/// continue past a `sequencing: all` barrier.
final class BegunWork {
  private record Place(String nodeWright, String node) {}

  private final Set<Place> underCordon = new HashSet<>();
  private final Set<Place> workedOn = new HashSet<>();
  private final Set<String> failed = new HashSet<>();

  /// Call this before the change is applied to the cluster state.
  void apply(ClusterState state, Change<?> change) {
    if (change.before() == null && change.after() instanceof Job created) {
      state
          .views()
          .job(created)
          .ifPresent(job -> started(job.key().nodeWright(), state.nodes().get(job.key().node())));
    }
    if (!(change.after() instanceof Node after)) {
      return;
    }
    if (HealthLabel.fails(after)
        || (!PolicyNode.of(after).ready() && !PolicyNode.of(after).cordonedByUs())) {
      failed.add(change.name());
    }
    if (change.before() instanceof Node before && Moment.byOperator(change)) {
      underCordon.removeIf(
          place ->
              place.node().equals(change.name())
                  && cordons(before, place)
                  && !cordons(after, place));
      EntryChange.of(state, change).stream()
          .filter(EntryChange::starts)
          .forEach(entry -> started(entry.nodeWright(), after));
    }
  }

  private void started(String nodeWright, @Nullable Node node) {
    if (node != null) {
      Place place = new Place(nodeWright, node.getMetadata().getName());
      workedOn.add(place);
      if (UncordonAlone.cordoned(node)) {
        underCordon.add(place);
      }
    }
  }

  private static boolean cordons(Node node, Place place) {
    return NullDefaults.map(node.getMetadata().getAnnotations())
        .containsKey(Keys.cordon(place.nodeWright()));
  }

  /// Whether the NodeWright has unfinished work on the node. That includes its health check, and
  /// the fix for a failed one.
  boolean on(String nodeWright, Node node) {
    Place place = new Place(nodeWright, node.getMetadata().getName());
    return (underCordon.contains(place) && UncordonAlone.cordoned(node))
        || failedAfter(nodeWright, node);
  }

  /// Whether the node may have failed a health check after the NodeWright's work.
  boolean failedAfter(String nodeWright, Node node) {
    String name = node.getMetadata().getName();
    return workedOn.contains(new Place(nodeWright, name))
        && failed.contains(name)
        && NullDefaults.map(node.getMetadata().getAnnotations()).containsKey(Keys.UNVERIFIED);
  }
}
