package io.nodewright.engine.rollout;

import io.nodewright.engine.names.ByName;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/// The budget of one compartment during one reconcile. A node with a cordon or a Job takes one
/// slot, even if it is tainted, has left its batch, or has failed (unless `failuresExempt`).
final class CompartmentBudget {
  private final ByName<RolloutNode> scope;
  private final BitSet counted = new BitSet();
  private final List<String> failed = new ArrayList<>();
  private final List<String> blocked;
  private final boolean failuresExempt;
  private int taken;
  private int cordoned;

  /// @param population the compartment's nodes, as indexes into `scope`, which has all selected
  ///   nodes
  /// @param departed nodes that stopped matching the selector while they were disrupted
  /// @param failuresExempt whether erroring nodes take no slot, because `failureThreshold` applies
  CompartmentBudget(
      ByName<RolloutNode> scope, BitSet population, List<String> departed, boolean failuresExempt) {
    this.scope = scope;
    this.failuresExempt = failuresExempt;
    this.blocked = new ArrayList<>(departed);
    this.taken = departed.size();
    this.cordoned = departed.size();
    population.stream().forEach(this::count);
  }

  private void count(int index) {
    RolloutNode node = scope.value(index);
    Disruption disruption = node.disruption();
    // Count a pending cordon here only if the node cannot run. Otherwise claim() counts it.
    boolean pending = disruption.cordon() == Disruption.Cordon.PENDING && !node.runs();
    if (exempt(node) || !(pending || disruption.holdsSlot())) {
      return;
    }
    counted.set(index);
    taken++;
    cordoned += pending || disruption.cordoned() ? 1 : 0;
    if (disruption.holdsSlot() && node.outcome() != RolloutNode.Outcome.COMPLETE) {
      (node.outcome() == RolloutNode.Outcome.ERRORING ? failed : blocked).add(scope.name(index));
    }
  }

  private boolean exempt(RolloutNode node) {
    return failuresExempt && node.outcome() == RolloutNode.Outcome.ERRORING;
  }

  /// Gives a batch member a slot, unless it has one.
  ///
  /// @return whether the member may run
  boolean claim(int index, int limit) {
    boolean cordons = scope.value(index).disruption().wantsCordon();
    boolean needsSlot = !counted.get(index);
    if ((needsSlot && taken >= limit) || (cordons && cordoned >= limit)) {
      return false;
    }
    taken += needsSlot ? 1 : 0;
    cordoned += cordons ? 1 : 0;
    return true;
  }

  int taken() {
    return taken;
  }

  int free(int size) {
    return Math.max(0, size - taken);
  }

  /// The failed and blocked nodes, if they alone use up the budget; otherwise empty.
  Optional<BudgetHold> hold(int size) {
    return failed.size() + blocked.size() >= size
        ? Optional.of(new BudgetHold(size, failed, blocked))
        : Optional.empty();
  }
}
