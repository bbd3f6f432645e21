package io.nodewright.agent.step;

import io.nodewright.agent.report.AgentFailure;

/// A step failed. Unlike [AgentFailure], this lets a check mode continue with its next step.
final class StepFailedException extends Exception {

  private static final long serialVersionUID = 1L;

  private final transient AgentFailure failure;

  StepFailedException(AgentFailure failure) {
    super(failure.text(), failure, false, false);
    this.failure = failure;
  }

  AgentFailure failure() {
    return failure;
  }
}
