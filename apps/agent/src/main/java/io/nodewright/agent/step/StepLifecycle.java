package io.nodewright.agent.step;

import io.nodewright.agent.config.Mode;
import io.nodewright.agent.config.Step;
import io.nodewright.agent.process.SignalName;
import io.nodewright.agent.record.StepLog;
import io.nodewright.agent.record.StepLogs;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.AgentLog;
import io.nodewright.agent.report.FailurePhase;
import io.nodewright.agent.report.IoErrorMessages;
import io.nodewright.agent.report.LogField;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The full lifecycle of one step: prints its header, opens its log, runs it, records success and
/// deletes old logs.
record StepLifecycle(Mode mode, StepRun stepRun, StepLogs logs, AgentLog messages) {

  /// Limits a step's error line, so that conditions and events have room for the step's name.
  private static final int MAX_QUOTED = 300;

  /// Check steps write no completion marker.
  static final SuccessRecorder NOTHING_TO_RECORD = () -> {};

  /// Records that a step succeeded. Called before the log is closed, so that a log error cannot
  /// lose the result.
  @FunctionalInterface
  interface SuccessRecorder {
    void write() throws AgentFailure;
  }

  /// Runs the step.
  ///
  /// @throws StepFailedException if the step fails
  /// @throws AgentFailure if its log or completion marker cannot be written
  void run(Step step, SuccessRecorder record) throws AgentFailure, StepFailedException {
    StepHeader.print(stepRun.context().stdout(), mode, step, stepRun.versions());
    switch (stepRun.prepare(step)) {
      case StepRun.Prepared.CannotStart(var outcome) ->
          throw failed(step, outcome, outcome.describe(step), new StepLog.Disabled());
      case StepRun.Prepared.Ready ready -> run(step, ready, record);
    }
  }

  private void run(Step step, StepRun.Prepared.Ready ready, SuccessRecorder record)
      throws AgentFailure, StepFailedException {
    StepLog log = logs.openForStep(step.path());
    AgentOutput output = new AgentOutput(stepRun.context(), log);
    StepOutcome outcome = stepRun.run(step, ready, output);
    if (!outcome.success(step)) {
      closeQuietly(log);
      throw failed(step, outcome, message(step, outcome, output), log);
    }
    try {
      record.write();
    } catch (AgentFailure e) {
      closeQuietly(log);
      throw e;
    }
    try {
      log.close();
    } catch (IOException e) {
      throw FailurePhase.LOG.failure(
          "old logs of step \"%s\" cannot be removed: %s"
              .formatted(step.path(), IoErrorMessages.of(e)));
    }
  }

  /// Closes the log. An error is only a warning, so that it does not hide the original failure.
  private void closeQuietly(StepLog log) {
    try {
      log.close();
    } catch (IOException e) {
      messages.warn("log: old logs cannot be removed: " + IoErrorMessages.of(e));
    }
  }

  /// The failure message. If the step exited by itself, it starts with the step's last error line.
  private static String message(Step step, StepOutcome outcome, AgentOutput output) {
    String ending = outcome.describe(step);
    return output
        .errorLine(step)
        .filter(_ -> outcome instanceof StepOutcome.Exited)
        .map(line -> line.length() > MAX_QUOTED ? line.substring(0, MAX_QUOTED) + "..." : line)
        .map(line -> line + " (" + ending + ")")
        .orElse(ending);
  }

  private StepFailedException failed(Step step, StepOutcome outcome, String text, StepLog log) {
    List<LogField> details = new ArrayList<>();
    details.add(LogField.of("stage", mode.id()));
    details.add(LogField.of("step", step.path()));
    switch (outcome) {
      case StepOutcome.Exited(int code) ->
          details.add(LogField.of("exit_code", Integer.toString(code)));
      case StepOutcome.Killed(int signal) ->
          details.add(LogField.of("signal", SignalName.of(signal)));
      case StepOutcome.NotStarted _, StepOutcome.OutputLost _ -> {}
    }
    details.add(LogField.of("accepted", step.acceptedCodes()));
    details.add(LogField.of("log", log.hostPath().orElse("none")));
    return new StepFailedException(
        AgentFailure.ofStep(
            text, details, log.hostPath().stream().map(path -> LogField.of("log", path)).toList()));
  }
}
