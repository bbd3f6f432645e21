package io.nodewright.engine.internal.cache;

import io.nodewright.engine.internal.facts.PackageTargets;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.snapshot.ConfigMapView;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.engine.snapshot.NodeWrightSpec;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Caches one NodeWright's node plans from one reconcile to the next.
final class CachedNodes {

  private @Nullable PlanInputs inputs;
  private Instant at = Instant.MIN;
  private ByName<CachedNode> nodes = ByName.empty();

  /// Starts a reconcile. Clears the cache if the inputs changed or the clock went backwards.
  void begin(PlanInputs now, Instant time) {
    if (!now.equals(inputs) || time.isBefore(at)) {
      nodes = ByName.empty();
    }
    inputs = now;
    at = time;
  }

  ByName<CachedNode> all() {
    return nodes;
  }

  void keep(ByName<CachedNode> known) {
    nodes = known;
  }

  /// The inputs that all node plans of a NodeWright depend on. [CachedNode] compares the per-node
  /// ones.
  record PlanInputs(
      String uid,
      long generation,
      boolean paused,
      boolean disabled,
      boolean deleting,
      NodeWrightSpec spec,
      List<String> specProblems,
      boolean policyMissing,
      PackageTargets targets,
      SortedMap<PackageRef, ConfigMapView> configMaps,
      SortedMap<String, LabelSelector> maintenancePolicies,
      EngineSettings settings) {

    static PlanInputs of(ReconcileContext context) {
      NodeWrightView view = context.view();
      return new PlanInputs(
          view.uid(),
          view.generation(),
          view.paused(),
          view.disabled(),
          view.deleting(),
          view.spec(),
          view.specProblems(),
          context.policyMissing(),
          context.targets(),
          context.configMaps(),
          selectors(context),
          context.settings());
    }

    private static SortedMap<String, LabelSelector> selectors(ReconcileContext context) {
      SortedMap<String, LabelSelector> selectors = new TreeMap<>();
      context
          .snapshot()
          .maintenancePolicies()
          .forEach((name, policy) -> selectors.put(name, policy.spec().nodeSelector()));
      return selectors;
    }
  }
}
