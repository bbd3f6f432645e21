package io.nodewright.agent.step;

import io.nodewright.agent.config.Step;

/// How a step or interrupt command ended.
public sealed interface StepOutcome {

  record Exited(int code) implements StepOutcome {}

  /// Terminated by a signal. Always a failure, regardless of the accepted exit codes.
  record Killed(int signal) implements StepOutcome {}

  record NotStarted(String cause) implements StepOutcome {}

  /// The program ran, but its output could not be forwarded or logged.
  record OutputLost(String cause) implements StepOutcome {}

  /// Whether the step exited with one of its accepted codes.
  default boolean success(Step step) {
    return this instanceof Exited(int code) && step.returnCodes().contains((long) code);
  }
}
