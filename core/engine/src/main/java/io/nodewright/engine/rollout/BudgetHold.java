package io.nodewright.engine.rollout;

import java.util.List;

/// An exhausted budget that keeps a compartment from starting any of its waiting nodes.
///
/// @param size how many nodes the compartment may disrupt at once
/// @param failed erroring nodes that hold a slot
/// @param blocked other nodes that hold a slot and cannot proceed
public record BudgetHold(int size, List<String> failed, List<String> blocked) {
  public BudgetHold {
    failed = List.copyOf(failed);
    blocked = List.copyOf(blocked);
  }
}
