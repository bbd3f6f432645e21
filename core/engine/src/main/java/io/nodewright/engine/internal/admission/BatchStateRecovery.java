package io.nodewright.engine.internal.admission;

import io.nodewright.engine.internal.facts.CurrentRevision;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.rollout.BatchState;
import io.nodewright.engine.rollout.CompartmentSpec;
import io.nodewright.engine.rollout.Compartments;
import io.nodewright.engine.rollout.Membership;
import io.nodewright.engine.rollout.RolloutNode;
import io.nodewright.engine.rollout.RolloutNode.Outcome;
import io.nodewright.engine.rollout.Strategy;
import io.nodewright.engine.status.Status;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Rebuilds batch state from the Nodes after the status was lost, so that failures still count
/// towards a `failureThreshold`. Batch sizes start over.
final class BatchStateRecovery {

  private final Scope scope;
  private final ByName<RolloutNode> nodes;

  private BatchStateRecovery(Scope scope, ByName<RolloutNode> nodes) {
    this.scope = scope;
    this.nodes = nodes;
  }

  /// Returns `stored` plus the rebuilt state of each compartment with a failed or unfinished node.
  static Membership restore(
      Membership stored, Scope scope, Compartments compartments, ByName<RolloutNode> nodes) {
    if (!scope.context().view().status().compartments().isEmpty()
        || failuresPredateRollback(scope)) {
      return stored;
    }
    BatchStateRecovery failed = new BatchStateRecovery(scope, nodes);
    SortedMap<String, Instant> members = new TreeMap<>(stored.pickedAt());
    SortedMap<String, BatchState> states = new TreeMap<>(stored.batches());
    ByName<String> compartmentOf = compartments.assign(nodes, scope.selection(), new TreeMap<>());
    for (CompartmentSpec spec : compartments.byName().values()) {
      List<Integer> started =
          IntStream.range(0, nodes.size())
              .filter(i -> compartmentOf.value(i).equals(spec.name()) && failed.started(i))
              .boxed()
              .toList();
      if ((spec.hasBatches() || compartments.rolling())
          && started.stream().anyMatch(i -> failed.outcome(i) != Outcome.COMPLETE)) {
        states.putIfAbsent(
            spec.name(), failed.state(started, Strategy.Thresholds.of(spec.strategy())));
        started.stream()
            .filter(i -> failed.outcome(i) != Outcome.COMPLETE)
            .forEach(i -> members.putIfAbsent(nodes.name(i), failed.batch(i)));
      }
    }
    return new Membership(members, stored.orderOffset(), stored.order(), states);
  }

  /// Whether a rollback is under way, but no node is running it or has failed it. Every failure on
  /// the nodes then belongs to the revision that is being undone.
  static boolean failuresPredateRollback(Scope scope) {
    if (!scope.context().view().rollback().active()) {
      return false;
    }
    CurrentRevision revision = scope.context().revision();
    return scope.nodes().values().stream()
        .map(node -> node.rollout().history().last())
        .noneMatch(run -> run.revisionId().equals(revision.id()) && run.running());
  }

  /// Rebuilds the count of consecutive failed batches. The latest batch is not counted: it becomes
  /// the current batch and is evaluated again.
  private BatchState state(List<Integer> started, Strategy.Thresholds limits) {
    List<List<Integer>> batches =
        List.copyOf(
            started.stream()
                .collect(Collectors.groupingBy(this::batch, TreeMap::new, Collectors.toList()))
                .values());
    int failures = 0;
    for (List<Integer> batch : batches.subList(0, batches.size() - 1)) {
      long complete = batch.stream().filter(i -> outcome(i) == Outcome.COMPLETE).count();
      failures = complete * 100 / batch.size() < limits.batchThreshold() ? failures + 1 : 0;
    }
    SortedSet<String> current = new TreeSet<>(batches.getLast().stream().map(nodes::name).toList());
    return new BatchState(batches.size(), failures, 0, 0, 0, false, false, current);
  }

  private boolean started(int position) {
    NodeContext node = scope.nodes().value(position);
    return !batch(position).equals(Instant.EPOCH)
        && (outcome(position) == Outcome.COMPLETE
            || outcome(position) == Outcome.ERRORING
            || nodes.value(position).disruption().job()
            || node.record().statusText().equals(Status.IN_PROGRESS.word()));
  }

  private Instant batch(int position) {
    return scope.nodes().value(position).rollout().batch();
  }

  private Outcome outcome(int position) {
    return nodes.value(position).outcome();
  }
}
