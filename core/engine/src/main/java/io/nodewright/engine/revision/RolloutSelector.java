package io.nodewright.engine.revision;

import io.nodewright.engine.rollout.LabelSelector;

/// The `spec.nodeSelectors` that a rollout's approvals are for.
///
/// @param widened whether an edit that added nodes began the rollout
public record RolloutSelector(LabelSelector selector, boolean widened) {

  /// Also stands for a selector that was not recorded, because no edit can widen it.
  public static final RolloutSelector ALL_NODES =
      new RolloutSelector(LabelSelector.EVERYTHING, false);
}
