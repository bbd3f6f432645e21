package io.nodewright.engine.internal.cache;

import io.nodewright.engine.internal.facts.PackageTargets;
import io.nodewright.engine.internal.facts.Predecessors;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.internal.index.NodeIndex;
import io.nodewright.engine.internal.plan.config.ConfigDelivery;
import io.nodewright.engine.ordering.OrderGate;
import io.nodewright.engine.ordering.Sequencing;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Keeps the node index, node plans and each NodeWright's progress between reconciles.
public final class PlanCache {
  private final SortedMap<String, CachedNodes> nodes = new TreeMap<>();
  private final SortedMap<String, CachedProgress> progress = new TreeMap<>();
  private @Nullable NodeIndex lastIndex;

  private record CachedProgress(
      NodeWrightView of, PackageTargets targets, boolean passesEdits, Predecessors.Progress value) {

    boolean validFor(NodeWrightView view, PackageTargets now, NodeIndex index) {
      return value.index().equals(index)
          && of.spec().equals(view.spec())
          && of.specProblems().equals(view.specProblems())
          && targets.equals(now);
    }
  }

  public CachingPlanner planner(ReconcileContext context) {
    FleetSnapshot snapshot = context.snapshot();
    NodeIndex index = lastIndex == null ? NodeIndex.of(snapshot) : lastIndex.next(snapshot);
    lastIndex = index;
    CachedNodes cached = nodes.computeIfAbsent(context.name(), _ -> new CachedNodes());
    cached.begin(CachedNodes.PlanInputs.of(context), context.now());
    OrderGate order =
        Predecessors.gate(snapshot, context.view(), other -> progress(other, index, context));
    return new CachingPlanner(context, index, order, cached);
  }

  private Predecessors.Progress progress(
      NodeWrightView view, NodeIndex index, ReconcileContext context) {
    PackageTargets targets = PackageTargets.of(context.snapshot(), view);
    boolean passesEdits =
        view.spec().sequencing() == Sequencing.NODE
            && !targets.delivered().equals(targets.wanted())
            && editsHeldByNodes(
                new ReconcileContext(context.snapshot(), view, context.now()), index);
    CachedProgress cached = progress.get(view.name());
    if (cached == null
        || !cached.validFor(view, targets, index)
        || cached.passesEdits() != passesEdits
        || context.settings().reapplyOnReboot()) {
      cached =
          new CachedProgress(
              view,
              targets,
              passesEdits,
              Predecessors.progress(view, targets, passesEdits, index, context.taintRules()));
      progress.put(view.name(), cached);
    }
    return cached.value();
  }

  /// Asks the earlier NodeWright's own rule, not its status, which may lag behind the delivery.
  private static boolean editsHeldByNodes(ReconcileContext earlier, NodeIndex index) {
    Scope scope = new CachingPlanner(earlier, index, OrderGate.OPEN, new CachedNodes()).scope();
    return new ConfigDelivery(earlier, scope).heldByNodes();
  }

  /// Drops the cached results of every NodeWright that is not in `nodeWrights`.
  public void retain(Set<String> nodeWrights) {
    nodes.keySet().retainAll(nodeWrights);
    progress.keySet().retainAll(nodeWrights);
  }
}
