package io.nodewright.simulation.mutant;

import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.ordering.Sequencing;
import io.nodewright.engine.rollout.BatchState;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightSpec;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Condition;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.PublishedStatus.CompartmentStatus;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// Disables safeguards of batches, ordering and the runtime-required taint in the engine's input.
final class RolloutMutations {

  private final Safeguards safeguards;

  RolloutMutations(Safeguards safeguards) {
    this.safeguards = safeguards;
  }

  FleetSnapshot seen(FleetSnapshot seen, String subject) {
    FleetSnapshot mutated = seen;
    if (!safeguards.on(Safeguard.GATED_FIRST)) {
      mutated = Mutations.with(seen, withoutNewNodes(seen.nodes()), seen.nodeWrights());
    }
    boolean others =
        safeguards.on(Safeguard.ORDER)
            && safeguards.on(Safeguard.BARRIER)
            && safeguards.on(Safeguard.GATE_OF_ALL);
    if (!others) {
      return with(mutated, name -> !name.equals(subject), this::ofOther);
    }
    boolean batches = safeguards.on(Safeguard.STOPS) && safeguards.on(Safeguard.BATCH_SIZE);
    return batches ? mutated : with(mutated, subject::equals, this::ofSubject);
  }

  private static FleetSnapshot with(
      FleetSnapshot seen, Predicate<String> selected, UnaryOperator<NodeWrightView> how) {
    SortedMap<String, NodeWrightView> views = new TreeMap<>();
    seen.nodeWrights()
        .forEach((name, view) -> views.put(name, selected.test(name) ? how.apply(view) : view));
    return Mutations.with(seen, seen.nodes(), views);
  }

  /// Hides that a node is new, so that the engine does not give it the runtime-required taint.
  private static SortedMap<String, NodeView> withoutNewNodes(SortedMap<String, NodeView> nodes) {
    SortedMap<String, NodeView> mutated = new TreeMap<>();
    nodes.forEach(
        (name, node) -> mutated.put(name, node.toBuilder().name(name).untouched(false).build()));
    return mutated;
  }

  private NodeWrightView ofOther(NodeWrightView view) {
    if (!safeguards.on(Safeguard.ORDER)) {
      return copy(view, true, view.spec(), view.status());
    }
    NodeWrightSpec spec =
        safeguards.on(Safeguard.BARRIER)
            ? copy(
                view.spec(),
                view.spec().budget(),
                view.spec().deploymentPolicy(),
                view.spec().sequencing(),
                false,
                view.spec().packages())
            : copy(
                view.spec(),
                view.spec().budget(),
                view.spec().deploymentPolicy(),
                Sequencing.NODE,
                view.spec().runtimeRequired(),
                view.spec().packages());
    return copy(view, view.disabled(), spec, view.status());
  }

  private NodeWrightView ofSubject(NodeWrightView view) {

    if (!safeguards.on(Safeguard.STOPS)) {
      SortedMap<String, CompartmentStatus> resumed = new TreeMap<>();
      view.status().compartments().forEach((name, each) -> resumed.put(name, withoutStop(each)));
      return copy(
          view,
          view.disabled(),
          view.spec(),
          copy(view.status(), resumed, view.status().conditions()));
    }
    return copy(view, view.disabled(), allAtOnce(view.spec()), view.status());
  }

  private static CompartmentStatus withoutStop(CompartmentStatus each) {
    BatchState batch = each.batch();
    return copy(
        each,
        new BatchState(
            batch.currentBatch(),
            batch.consecutiveFailures(),
            batch.completedNodes(),
            batch.failedNodes(),
            batch.lastBatchSize(),
            batch.lastBatchFailed(),
            false,
            batch.currentBatchNodes()));
  }

  private static NodeWrightSpec allAtOnce(NodeWrightSpec spec) {
    return copy(
        spec, new Budget.Unset(), "", spec.sequencing(), spec.runtimeRequired(), spec.packages());
  }

  static CompartmentStatus copy(CompartmentStatus each, BatchState batch) {
    return new CompartmentStatus(
        each.matched(),
        each.ceiling(),
        each.inProgress(),
        each.completed(),
        each.progressPercent(),
        batch);
  }

  static NodeWrightSpec copy(
      NodeWrightSpec spec,
      Budget budget,
      String policy,
      Sequencing sequencing,
      boolean required,
      SortedMap<String, PackageSpec> packages) {
    return spec.toBuilder()
        .budget(budget)
        .deploymentPolicy(policy)
        .sequencing(sequencing)
        .runtimeRequired(required)
        .packages(packages)
        .build();
  }

  static NodeWrightView copy(
      NodeWrightView view, boolean disabled, NodeWrightSpec spec, PublishedStatus status) {
    return view.toBuilder().disabled(disabled).spec(spec).status(status).build();
  }

  static PublishedStatus copy(
      PublishedStatus status,
      SortedMap<String, CompartmentStatus> compartments,
      List<Condition> conditions) {
    return status.toBuilder().conditions(conditions).compartments(compartments).build();
  }
}
