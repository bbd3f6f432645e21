package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.job.ConfigMapViews;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.ordering.Sequencing;
import io.nodewright.engine.snapshot.ConfigMapView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.server.Change;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Follows the packages' ConfigMaps, whose data lags behind the spec while an edit is held.
final class DeliveredConfigs {

  private final Map<String, ConfigMapView> configMaps = new HashMap<>();
  private final Map<String, Instant> lastDelivery = new HashMap<>();
  private final Map<String, Boolean> byHand = new HashMap<>();

  /// Returns the ConfigMap, if the change delivers other data than it last had.
  Optional<ConfigMapView> changed(Change<?> change) {
    if (!(change.object() instanceof ConfigMap stored)) {
      return Optional.empty();
    }
    ConfigMapView now = ConfigMapViews.ofPackage(stored).orElse(null);
    ConfigMapView before =
        now == null ? null : configMaps.put(key(now.nodeWright(), now.ref()), now);
    if (now == null || before == null || before.data().equals(now.data())) {
      return Optional.empty();
    }
    lastDelivery.put(now.nodeWright(), change.at());
    byHand.put(key(now.nodeWright(), now.ref()), !CheckContext.byOperator(change));
    return Optional.of(now);
  }

  /// Whether someone other than the operator wrote the ConfigMap's current data.
  boolean editedByHand(String nodeWright, PackageRef ref) {
    return byHand.getOrDefault(key(nodeWright, ref), false);
  }

  /// Whether the operator must have seen the data that the NodeWright's ConfigMaps have now.
  boolean known(CheckContext context, NodeWrightView view) {
    return !context.mayBeUnknown(lastDelivery.getOrDefault(view.name(), Instant.MIN));
  }

  /// The NodeWright with the data of its ConfigMaps in place of the spec's.
  NodeWrightView of(NodeWrightView view) {
    SortedMap<String, PackageSpec> packages = new TreeMap<>(view.spec().packages());
    packages.replaceAll(
        (_, spec) -> {
          ConfigMapView map = configMaps.get(key(view.name(), spec.ref()));
          return map == null ? spec : spec.withConfigMap(map.data());
        });
    return view.toBuilder().spec(view.spec().toBuilder().packages(packages).build()).build();
  }

  /// Whether later NodeWrights may pass an edit on this node, because another node may have been
  /// holding it back when the operator decided.
  boolean mayBePassed(CheckContext context, NodeWrightView view, Node node) {
    NodeWrightView delivered = of(view);
    boolean pending = !delivered.spec().equals(view.spec());
    if (view.spec().sequencing() != Sequencing.NODE || (!pending && known(context, view))) {
      return false;
    }
    ClusterState state = context.state();
    return context.mayBeUnknown(state.lastTouched("Node"))
        || state.selected(view).stream()
            .anyMatch(
                other -> {
                  String name = other.getMetadata().getName();
                  return context.mayHaveWorked(view.name(), name)
                      || (!name.equals(node.getMetadata().getName())
                          && (context.possible(TrackedFlag.incomplete(view.name(), name))
                              || (pending && state.awaitsConfig(delivered, other))));
                });
  }

  private static String key(String nodeWright, PackageRef ref) {
    return nodeWright + " " + ref.key();
  }
}
