package io.nodewright.engine.internal.admission;

import io.nodewright.engine.internal.admission.Admission.Effect;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.PendingInspection;
import io.nodewright.engine.internal.facts.Rechecks;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.internal.shared.Activity;
import io.nodewright.engine.lifecycle.InspectionSettings;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.rollout.RolloutNode;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Decides which nodes may start a preflight or a recheck. Neither takes a slot in a budget.
public final class InspectionSchedule {
  /// Limits the load on the API server when `verify` asks all nodes at once.
  private static final int MAX_RUNNING_RECHECKS = 50;

  private static final Duration RATE_PERIOD = Duration.ofMinutes(1);

  private final Scope scope;
  private final Batches batches;
  private final Instant now;
  private final SortedMap<String, Turn> turns = new TreeMap<>();
  private Instant changesAt = Instant.MAX;

  /// Which inspections a node may start in this reconcile, whether or not it is in a batch.
  public enum Turn {
    NONE,
    /// The node may start its preflights, and retry inspections that could not start.
    PREFLIGHT,
    RECHECK,
    /// The node is on hold, so its requests from `kubectl nodewright verify` are dropped.
    DECLINE_REQUESTS
  }

  public InspectionSchedule(Scope scope, Batches batches) {
    this.scope = scope;
    this.batches = batches;
    this.now = scope.context().now();
    if (PreflightChecks.apply(scope.context()) && !scope.context().heldByPolicy()) {
      schedulePreflights();
    }
    scheduleRechecks();
  }

  /// Returns `admission` with the inspections that the node may start.
  public NodeAdmission apply(NodeContext node, NodeAdmission admission) {
    Turn turn = turns.get(node.name());
    return turn == null || admission.throttled() ? admission : admission.withTurn(turn);
  }

  /// When the next recheck may start; [Instant#MAX] for never.
  public Instant changesAt() {
    return changesAt;
  }

  /// Allows preflights on the batch members and, to work ahead, on the nodes that are next in line:
  /// one for each node that is running in the compartment.
  private void schedulePreflights() {
    ByName<String> compartmentOf = batches.step().compartmentOf();
    SortedMap<String, Integer> ahead = new TreeMap<>();
    batches
        .running()
        .filter(i -> RolloutNodes.of(scope.nodes().value(i)).outcome() == RolloutNode.Outcome.NONE)
        .forEach(i -> ahead.merge(compartmentOf.value(i), 1, Integer::sum));
    IntStream unsettled =
        IntStream.range(0, scope.nodes().size()).filter(i -> !scope.nodes().value(i).settled());
    for (int i : batches.queue().sorted(unsettled).toArray()) {
      NodeContext node = scope.nodes().value(i);
      Holds holds = batches.holds(i);
      boolean free = holds.allow(Activity.PREFLIGHT);
      boolean next =
          free
              && !node.member()
              && !holds.has(Effect.BLOCK)
              && ahead.merge(compartmentOf.value(i), -1, Integer::sum) >= 0;
      boolean retries = holds.has(Reason.PREFLIGHT_FAILED) && holds.allow(Activity.RECHECK);
      if (next || retries || (free && holds.has(Reason.PREFLIGHT))) {
        turns.put(node.name(), Turn.PREFLIGHT);
      }
    }
  }

  private void scheduleRechecks() {
    boolean scheduled =
        scope.context().packages().values().stream().anyMatch(spec -> spec.inspection().rechecks());
    List<PendingInspection> all = new ArrayList<>();
    for (int i = 0; i < scope.nodes().size(); i++) {
      NodeContext node = scope.nodes().value(i);
      boolean stored = !node.inspections().isEmpty();
      if ((scheduled || stored) && batches.holds(i).allow(Activity.RECHECK)) {
        all.addAll(Rechecks.of(node));
      } else if (stored) {
        turns.put(node.name(), Turn.DECLINE_REQUESTS);
      }
    }
    all.forEach(each -> requeueAt(each.dueAt()));
    List<PendingInspection> ready =
        all.stream()
            .filter(PendingInspection::ready)
            .sorted(Comparator.comparing(PendingInspection::dueAt))
            .toList();
    if (ready.isEmpty()) {
      return;
    }
    long free = MAX_RUNNING_RECHECKS - all.stream().filter(each -> each.job().isPresent()).count();
    long allowance = allowance(all);
    for (PendingInspection each : ready) {
      if (free > 0
          && (each.urgent() || allowance > 0)
          && turns.put(each.node().name(), Turn.RECHECK) != Turn.RECHECK) {
        free--;
        allowance--;
      }
    }
  }

  /// How many scheduled checks may start now. After a pause or an outage many are overdue, and they
  /// catch up at about twice the usual rate.
  private long allowance(List<PendingInspection> all) {
    double usual = 0;
    int recent = 0;
    for (PendingInspection each : all) {
      InspectionSettings settings = each.spec().inspection();
      usual +=
          settings.rechecks()
              ? (double) RATE_PERIOD.toSeconds() / settings.recheckEvery().toSeconds()
              : 0;
      Instant countsUntil =
          each.job().map(JobFacts::created).orElse(each.last().at()).plus(RATE_PERIOD);
      recent += countsUntil.isAfter(now) ? 1 : 0;
      requeueAt(countsUntil);
    }
    return (long) Math.ceil(2 * usual) - recent;
  }

  private void requeueAt(Instant time) {
    if (time.isAfter(now) && time.isBefore(changesAt)) {
      changesAt = time;
    }
  }
}
