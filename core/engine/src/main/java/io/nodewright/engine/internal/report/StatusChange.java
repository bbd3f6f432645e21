package io.nodewright.engine.internal.report;

import io.nodewright.engine.internal.admission.BudgetMessages;
import io.nodewright.engine.revision.RolloutStatus;
import io.nodewright.engine.status.Condition;
import io.nodewright.engine.status.HeldNodes;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Verdict;
import java.util.List;
import java.util.Optional;

/// The difference between the stored status and the new one.
public record StatusChange(PublishedStatus before, PublishedStatus after) {

  public boolean any() {
    return !after.equals(before);
  }

  /// Whether to write this change at once, because work or an alert depends on it.
  public boolean urgent(boolean reapplyOnReboot) {
    return !before.present()
        || before.status() != after.status()
        || before.observedGeneration() != after.observedGeneration()
        || after.changesScheduling(before)
        || !before.rollout().equals(after.rollout())
        || bootIdsMatter(reapplyOnReboot)
        || !newWaits().isEmpty()
        || !conditionKeys(before).equals(conditionKeys(after));
  }

  /// Whether the NodeWright has nodes for the first time. Nodes that were deselected and then
  /// selected again do not count.
  boolean firstNodes() {
    return before.present()
        && !before.packageList().isEmpty() // a migration writes a status with only conditions
        && before.nodeStatus().isEmpty()
        && !before.truncated()
        && before.nodeOrderOffset() == 0
        && !after.nodeStatus().isEmpty();
  }

  /// The event message for a change of the overall status; empty if it is unchanged or new.
  Optional<String> transitionNote() {
    return before.present() && before.status() != after.status()
        ? Optional.of(
            "NodeWright transitioned [%s] -> [%s]"
                .formatted(before.status().word(), after.status().word()))
        : Optional.empty();
  }

  /// The conditions about blocked drains that are new, or have a new reason.
  List<Condition> drainWarnings() {
    return after.conditions().stream()
        .filter(
            condition ->
                condition.type().equals("DrainBlocked")
                    || (condition.type().equals("Blocked")
                        && condition
                            .reason()
                            .equals(Verdict.Reason.WAITS_FOR_PROTECTED_PODS.word())))
        .filter(condition -> !conditionKeys(before).contains(conditionKey(condition)))
        .toList();
  }

  /// Newly raised conditions that also get a Warning event.
  List<Condition> warnings() {
    return after.conditions().stream()
        .filter(
            condition ->
                condition.type().equals(BudgetMessages.CONDITION)
                    || condition.type().equals("DeletionBlocked")
                    || (condition.type().equals(RolloutStatus.STOPPED)
                        && condition.reason().equals("NodeFailed"))
                    || condition.type().equals(UnsupportedNodes.CONDITION))
        .filter(condition -> !conditionKeys(before).contains(conditionKey(condition)))
        .toList();
  }

  /// The entries of `NodesHeld` whose reason was not reported before.
  List<Verdict> newWaits() {
    HeldNodes stored = HeldNodes.of(before);
    return HeldNodes.of(after).waits().stream()
        .filter(wait -> stored.find(wait.reason()).isEmpty())
        .toList();
  }

  /// Whether `nodeBootIds` must be written at once. It must if a node was added or removed, because
  /// its keys record which nodes exist. A changed ID matters only with `REAPPLY_ON_REBOOT`.
  private boolean bootIdsMatter(boolean reapplyOnReboot) {
    return !before.nodeBootIds().equals(after.nodeBootIds())
        && (reapplyOnReboot || !before.nodeBootIds().keySet().equals(after.nodeBootIds().keySet()));
  }

  private static List<Object> conditionKeys(PublishedStatus status) {
    return status.conditions().stream()
        .filter(condition -> !condition.type().equals("Transition"))
        .map(StatusChange::conditionKey)
        .toList();
  }

  private static Object conditionKey(Condition condition) {
    return List.of(
        condition.type(), condition.deprecatedTwin(), condition.holds(), condition.reason());
  }
}
