package io.nodewright.engine.internal.report;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.EventType;
import io.nodewright.engine.action.StageJob;
import io.nodewright.engine.internal.admission.BudgetMessages;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.internal.plan.PlannedNode;
import io.nodewright.engine.internal.plan.cleanup.OwnedConfigMaps;
import io.nodewright.engine.internal.plan.config.ConfigDelivery;
import io.nodewright.engine.revision.RolloutStatus;
import io.nodewright.engine.status.Condition;
import io.nodewright.engine.status.Conditions;
import io.nodewright.engine.status.HeldNodes;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Texts;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Severity;
import io.nodewright.engine.status.WaitSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Adds the status write and its events to the actions that concern the NodeWright as a whole.
public final class StatusActions {
  private final ReconcileContext context;
  private final Scope scope;
  private final List<Action> own;

  public StatusActions(Scope scope, List<Action> own) {
    this.context = scope.context();
    this.scope = scope;
    this.own = own;
  }

  /// Adds one event for each stage that starts in this reconcile, listing its nodes. Returns the
  /// message for the `ApplyPackage` condition.
  public Optional<String> applied(List<PlannedNode> planned) {
    SortedMap<String, List<String>> steps = new TreeMap<>();
    Optional<String> latest = Optional.empty();
    for (PlannedNode each : planned) {
      String node = each.node().name();
      for (StageJob job : each.plan().started()) {
        String shown = job.key().ref().shown();
        steps
            .computeIfAbsent(shown + "|" + job.key().stage().word(), _ -> new ArrayList<>())
            .add(node);
        latest = Optional.of("Applying package [" + shown + "] to node [" + node + "]");
      }
    }
    steps.forEach(
        (step, nodes) -> {
          int bar = step.indexOf('|');
          String stage = step.substring(bar + 1);
          own.add(
              context.event(
                  EventType.STAGES_STARTED,
                  stage,
                  "Applying package [%s] to node [%s] stage [%s]"
                      .formatted(step.substring(0, bar), Texts.some(nodes), stage)));
        });
    return latest;
  }

  /// Adds the events that describe a status write.
  public void events(
      StatusChange change, Status status, BatchReport rollout, ConfigDelivery configDelivery) {
    own.addAll(new OncePerGenerationEvents(context, scope, configDelivery).events());
    if (change.firstNodes()) {
      own.addAll(new OwnedConfigMaps(context, scope).firstNodeEvents());
    }
    own.addAll(change.drainWarnings().stream().map(this::drainWarnings).toList());
    change
        .transitionNote()
        .ifPresent(note -> own.add(context.event(EventType.STATUS_CHANGED, status.word(), note)));
    own.addAll(rollout.events());
    warn(change);
  }

  /// The event for a condition that has just begun to report blocked drains.
  private Action drainWarnings(Condition condition) {
    return context.event(
        condition.type().equals("DrainBlocked")
            ? EventType.DRAIN_BLOCKED
            : EventType.BLOCKED_BY_PROTECTED_PODS,
        condition.message());
  }

  /// Reports why a NodeWright that is being deleted cannot release its nodes, and leaves only the
  /// `remaining` ones in the batch. The rest of the status stays as it is.
  public PublishedStatus publishDeletion(List<Verdict> verdicts, Set<String> remaining) {
    PublishedStatus before = context.view().status();
    Conditions conditions =
        new Conditions(before.conditions(), context.view().generation(), context.now());
    keepAllBut(conditions, "DeletionBlocked");
    verdicts.stream()
        .filter(wait -> wait.reason().severity() == Severity.BLOCKED)
        .findFirst()
        .ifPresent(
            wait ->
                conditions.set(
                    "DeletionBlocked",
                    true,
                    wait.reason().word(),
                    wait.message() + "; " + wait.remedy()));
    List<WaitSummary> waits = HeldNodes.of(before).summarize(verdicts, context.now());
    HeldNodes.setCondition(conditions, waits);
    PublishedStatus reported = before.toBuilder().conditions(conditions.all()).waits(waits).build();
    PublishedStatus status =
        reported.toBuilder()
            .nodePriority(only(before.nodePriority(), remaining))
            .nodeOrder(only(before.nodeOrder(), remaining))
            .build();
    StatusChange change = new StatusChange(before, status);
    if (change.any()) {
      boolean urgent = new StatusChange(before, reported).any();
      own.add(new Action.WriteStatus(context.view(), status, urgent));
      warn(change);
    }
    return status;
  }

  private static <T> SortedMap<String, T> only(SortedMap<String, T> byNode, Set<String> nodes) {
    SortedMap<String, T> rest = new TreeMap<>(byNode);
    rest.keySet().retainAll(nodes);
    return rest;
  }

  /// Reports a write that keeps the status from being written, in place of all other actions. The
  /// rest of the status stays as it is. Does nothing once that is stored, so the write is retried.
  public PublishedStatus publishOverdue(Verdict overdue) {
    PublishedStatus before = context.view().status();
    List<WaitSummary> waits = List.of(new WaitSummary(overdue, Math.max(1, scope.nodes().size())));
    Conditions conditions =
        new Conditions(before.conditions(), context.view().generation(), context.now());
    keepAllBut(conditions, "Stalled");
    conditions.set(
        "Stalled", true, overdue.reason().word(), HeldNodes.setCondition(conditions, waits));
    PublishedStatus status =
        before.toBuilder().present(true).conditions(conditions.all()).waits(waits).build();
    boolean stored =
        HeldNodes.of(before).waits().stream()
            .anyMatch(wait -> wait.message().equals(overdue.message()));
    if (stored) {
      return before;
    }
    own.clear();
    own.add(new Action.WriteStatus(context.view(), status, true));
    warn(new StatusChange(before, status));
    return status;
  }

  /// Keeps the stored conditions, except this one, `NodesHeld`, and a stop that a deletion has
  /// ended.
  private void keepAllBut(Conditions conditions, String replaced) {
    context.view().status().conditions().stream()
        .filter(each -> !context.view().deleting() || !reportsStop(each))
        .map(Condition::type)
        .distinct()
        .filter(type -> !type.equals(replaced) && !type.equals(HeldNodes.CONDITION))
        .forEach(conditions::keep);
  }

  private static boolean reportsStop(Condition condition) {
    return condition.type().equals(RolloutStatus.STOPPED)
        || condition.reason().equals(RolloutStatus.STOPPED);
  }

  private void warn(StatusChange change) {
    for (Condition condition : change.warnings()) {
      own.add(
          switch (condition.type()) {
            case BudgetMessages.CONDITION ->
                context.event(EventType.BUDGET_EXHAUSTED, condition.reason(), condition.message());
            case RolloutStatus.STOPPED ->
                context.event(EventType.ROLLOUT_STOPPED, condition.message());
            case UnsupportedNodes.CONDITION ->
                context.event(EventType.UNSUPPORTED_NODES, condition.message());
            default -> context.event(EventType.DELETION_BLOCKED, condition.message());
          });
    }
    for (Verdict wait : change.newWaits()) {
      own.add(
          context.event(
              wait.reason().severity().compareTo(Severity.HELD) <= 0
                  ? EventType.NODES_HELD
                  : EventType.NODES_BLOCKED,
              HeldNodes.describe(wait)));
    }
  }
}
