package io.nodewright.agent.step;

import io.nodewright.agent.config.Mode;
import io.nodewright.agent.config.Step;

/// Whether to run or skip a step. Does not apply to check modes, which run every step.
public enum StepDecision {
  RUN,
  /// The step has a completion marker, but `OVERLAY_ALWAYS_RUN_STEP` forces it to run.
  RUN_AGAIN,
  /// The step has already completed.
  SKIP;

  public static StepDecision of(boolean markerPresent, boolean alwaysRun, Mode mode, Step step) {
    if (!markerPresent) {
      return RUN;
    }
    if (alwaysRun) {
      return RUN_AGAIN;
    }
    if (!mode.skipsDoneSteps()) {
      return RUN;
    }
    return step.alwaysRuns() ? RUN : SKIP;
  }
}
