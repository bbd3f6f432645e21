package io.nodewright.engine.rollout;

import java.util.List;

/// An exhausted budget that keeps a compartment from starting any of its waiting nodes.
///
/// @param size how many nodes it may disrupt at once
/// @param blocked other nodes that hold a slot and cannot proceed
public record BudgetHold(int size, List<String> failed, List<String> blocked) {
  public BudgetHold {
    failed = List.copyOf(failed);
    blocked = List.copyOf(blocked);
  }
}
