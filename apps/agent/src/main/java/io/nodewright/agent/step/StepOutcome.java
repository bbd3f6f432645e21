package io.nodewright.agent.step;

import io.nodewright.agent.config.Step;
import io.nodewright.agent.process.SignalName;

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

  /// How the step ended, such as `step "a.sh" exited with 3`.
  default String describe(Step step) {
    String name = "step \"" + step.path() + "\"";
    return switch (this) {
      case Exited(int code) ->
          name
              + " exited with "
              + code
              + (step.returnCodes().contains(0L) ? "" : ", and accepts " + step.acceptedCodes());
      case Killed(int signal) -> name + " was killed by " + SignalName.of(signal);
      case NotStarted(String cause) -> cause.startsWith(name) ? cause : name + ": " + cause;
      case OutputLost(String cause) -> name + ": output cannot be forwarded: " + cause;
    };
  }
}
