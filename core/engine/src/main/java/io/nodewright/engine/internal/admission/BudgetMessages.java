package io.nodewright.engine.internal.admission;

import io.nodewright.engine.internal.admission.Admission.Effect;
import io.nodewright.engine.internal.admission.Admission.Held;
import io.nodewright.engine.rollout.BudgetHold;
import io.nodewright.engine.rollout.CompartmentSpec;
import io.nodewright.engine.rollout.Scheduling;
import io.nodewright.engine.status.Conditions;
import io.nodewright.engine.status.Texts;
import io.nodewright.engine.status.Verdict.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/// Builds the condition and wait reasons for an exhausted interruption budget.
public final class BudgetMessages {
  public static final String CONDITION = "BudgetExhausted";

  private BudgetMessages() {}

  public static void addTo(Conditions conditions, SortedMap<String, BudgetHold> holds) {
    if (holds.isEmpty()) {
      return;
    }
    BudgetHold worst =
        holds.values().stream()
            .filter(hold -> !hold.failed().isEmpty())
            .findFirst()
            .orElseGet(() -> holds.firstEntry().getValue());
    List<String> items = new ArrayList<>();
    holds.forEach(
        (name, hold) ->
            items.add(
                (name.equals(CompartmentSpec.DEFAULT) ? "" : "in compartment " + name + ", ")
                    + cause(hold)));
    conditions.set(
        CONDITION,
        true,
        reason(worst),
        "Nodes are waiting because %s. To continue, %s."
            .formatted(String.join("; ", items), remedy(worst)));
  }

  private static String reason(BudgetHold hold) {
    if (hold.size() == 0) {
      return "ZeroBudget";
    }
    return hold.failed().isEmpty() ? "BlockedNodes" : "FailedNodes";
  }

  static String cause(BudgetHold hold) {
    if (hold.size() == 0) {
      return "interruptionBudget.count is 0";
    }
    List<String> holders = new ArrayList<>();
    if (!hold.failed().isEmpty()) {
      holders.add("failed nodes (" + Texts.some(hold.failed()) + ")");
    }
    if (!hold.blocked().isEmpty()) {
      holders.add("blocked or deselected nodes (" + Texts.some(hold.blocked()) + ")");
    }
    return "the budget of %d is taken by %s".formatted(hold.size(), String.join(" and ", holders));
  }

  static String remedy(BudgetHold hold) {
    if (hold.size() == 0) {
      return "raise interruptionBudget.count";
    }
    return "fix the cause shown by `kubectl nodewright explain %1$s`, raise the budget, or free the slot with `kubectl nodewright node ignore %1$s` (another node then gets the change, and any cordon stays)"
        .formatted((hold.failed().isEmpty() ? hold.blocked() : hold.failed()).getFirst());
  }

  static Held held(BudgetHold hold) {
    return new Held(Effect.DELAY, Reason.BUDGET_EXHAUSTED, cause(hold), remedy(hold));
  }

  /// The wait reason of a node that waits for its batch, or for room in the budget.
  static Held queued(Scheduling scheduling) {
    String cause =
        scheduling.rolling() ? "waiting for room in the budget" : "waiting for its batch";
    String group =
        scheduling.groupBy().isEmpty()
            ? ""
            : "; nodes with the same " + scheduling.groupBy() + " start together";
    return new Held(Effect.DELAY, Reason.WAITS_FOR_BATCH, cause + group, "");
  }

  /// The wait reason of a node that has just joined a batch, until the stored status lists it.
  static Held admitted(Scheduling scheduling) {
    return new Held(
        Effect.DELAY,
        Reason.WAITS_FOR_BATCH,
        scheduling.rolling() ? "about to start" : "admitted to the current batch",
        "");
  }
}
