package io.nodewright.agent.step;

import io.nodewright.agent.report.AgentFailure;

/// A step failed. A check mode continues with its next step, whereas [AgentFailure] ends the run.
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
