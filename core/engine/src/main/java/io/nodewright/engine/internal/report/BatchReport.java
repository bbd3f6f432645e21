package io.nodewright.engine.internal.report;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.EventType;
import io.nodewright.engine.internal.admission.Batches;
import io.nodewright.engine.internal.admission.FailureThresholdCheck;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.plan.NodePlan;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.rollout.BatchNews;
import io.nodewright.engine.rollout.BatchState;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.rollout.CompartmentSpec;
import io.nodewright.engine.rollout.Membership;
import io.nodewright.engine.status.PublishedStatus.CompartmentStatus;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Renders batches as compartment statuses and events.
public record BatchReport(ReconcileContext context, Batches batches) {
  public SortedMap<String, CompartmentStatus> published(
      Membership membership, ByName<NodePlan> plans) {
    if (context.heldByPolicy()) {
      return storedCompartments(membership);
    }
    SortedMap<String, int[]> counts = new TreeMap<>();
    batches.compartments().byName().keySet().forEach(name -> counts.put(name, new int[3]));
    for (int node = 0; node < plans.size(); node++) {
      int[] of = counts.get(batches.step().compartmentOf().value(node));
      if (of == null) {
        throw new IllegalStateException("node " + plans.name(node) + " is in no compartment");
      }
      NodePlan plan = plans.value(node);
      of[0]++;
      of[1] += plan.status() == Status.IN_PROGRESS ? 1 : 0;
      of[2] += plan.complete() ? 1 : 0;
    }
    SortedMap<String, CompartmentStatus> published = new TreeMap<>();
    counts.forEach(
        (name, of) ->
            published.put(
                name,
                new CompartmentStatus(
                    of[0],
                    budgetOf(name).ceiling(of[0]),
                    of[1],
                    of[2],
                    of[0] == 0 ? 0 : of[2] * 100 / of[0],
                    membership.batches().getOrDefault(name, BatchState.NONE))));
    return published;
  }

  private SortedMap<String, CompartmentStatus> storedCompartments(Membership membership) {
    SortedMap<String, CompartmentStatus> published = new TreeMap<>();
    context
        .view()
        .status()
        .compartments()
        .forEach(
            (name, stored) ->
                published.put(
                    name,
                    new CompartmentStatus(
                        stored.matched(),
                        stored.ceiling(),
                        stored.inProgress(),
                        stored.completed(),
                        stored.progressPercent(),
                        membership.batches().getOrDefault(name, BatchState.NONE))));
    return published;
  }

  private Budget budgetOf(String compartment) {
    CompartmentSpec spec = batches.compartments().byName().get(compartment);
    return spec == null ? new Budget.Unset() : spec.budget();
  }

  /// The message of the `RolloutStopped` condition; empty if no compartment is stopped.
  String stopped(SortedMap<String, CompartmentStatus> published, ByName<NodePlan> plans) {
    List<String> items = new ArrayList<>();
    published.forEach(
        (name, compartment) -> {
          if (compartment.batch().shouldStop()) {
            items.add(
                stoppedText(
                    name,
                    compartment.batch().consecutiveFailures(),
                    context.heldByPolicy()
                        ? compartment.batch().failedNodes()
                        : erroring(name, plans),
                    compartment.matched()));
          }
        });
    return items.isEmpty()
        ? ""
        : String.join("; ", items) + "; " + new FailureThresholdCheck(context).remedy();
  }

  private int erroring(String compartment, ByName<NodePlan> plans) {
    int erroring = 0;
    for (int node = 0; node < plans.size(); node++) {
      if (plans.value(node).status() == Status.ERRORING
          && compartment.equals(batches.step().compartmentOf().value(node))) {
        erroring++;
      }
    }
    return erroring;
  }

  private static String stoppedText(
      String compartment, int failedBatches, int failedNodes, int population) {
    return "compartment %s stopped after %d consecutive failed batches (%s)"
        .formatted(
            compartment,
            failedBatches,
            failedNodes == 0
                ? "no node is failing now"
                : "%d/%d nodes failed".formatted(failedNodes, population));
  }

  List<Action> events() {
    List<Action> events = new ArrayList<>();
    for (BatchNews change : batches.step().events()) {
      events.add(event(change));
    }
    return events;
  }

  private Action event(BatchNews change) {
    return switch (change) {
      case BatchNews.Started(String compartment, int batch, List<String> nodes) ->
          context.event(
              EventType.BATCH_STARTED,
              "compartment %s batch %d: %d nodes (%s)"
                  .formatted(compartment, batch, nodes.size(), Texts.some(nodes)));
      case BatchNews.Evaluated batch ->
          context.event(
              batch.passed() ? EventType.BATCH_COMPLETED : EventType.BATCH_FAILED,
              "compartment %s batch %d: %d complete, %d failed, %d blocked, score %d%% (threshold %d%%)"
                  .formatted(
                      batch.compartment(),
                      batch.batch(),
                      batch.complete(),
                      batch.failed(),
                      batch.blocked(),
                      batch.score(),
                      batch.threshold()));
      case BatchNews.Stopped(
              String compartment,
              int failedBatches,
              int failedNodes,
              int population) ->
          context.event(
              EventType.ROLLOUT_STOPPED,
              stoppedText(compartment, failedBatches, failedNodes, population)
                  + "; "
                  + new FailureThresholdCheck(context).remedy());
      case BatchNews.Removed(String compartment) ->
          context.event(
              EventType.COMPARTMENT_REMOVED,
              "compartment " + compartment + " is gone, its batch state was dropped");
    };
  }
}
