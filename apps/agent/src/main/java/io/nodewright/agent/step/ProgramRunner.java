package io.nodewright.agent.step;

import io.nodewright.agent.process.ChildLauncher;
import io.nodewright.agent.process.Command;
import io.nodewright.agent.process.ExitStatus;
import io.nodewright.agent.process.LaunchResult;
import io.nodewright.agent.process.ProcessResult;
import io.nodewright.agent.report.AgentLog;
import io.nodewright.agent.report.IoErrorMessages;
import io.nodewright.agent.report.LogField;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/// Runs one step or interrupt command and waits for it to exit.
public record ProgramRunner(StepContext context, AgentLog messages) {

  /// How long to wait after a program exits if its background process keeps stdout or stderr open.
  private static final Duration HELD_OUTPUT = Duration.ofSeconds(2);

  /// Runs the program.
  ///
  /// @param file its path in the container, used to diagnose why it cannot be executed
  /// @param subject identifies it in log messages, such as `step="a.sh"`
  public StepOutcome run(
      Command program, Path file, StepRoot place, LogField subject, AgentOutput output) {
    LaunchResult start;
    try {
      start = ChildLauncher.start(program);
    } catch (InterruptedException e) {
      throw new IllegalStateException("the agent's thread was interrupted unexpectedly", e);
    }
    return switch (start) {
      case LaunchResult.Failed refused ->
          new StepOutcome.NotStarted(
              ExecFailureDiagnosis.text(refused, subject.value(), file, place, context.root()));
      case LaunchResult.Running(var child) -> {
        ProcessResult result = child.follow(output, HELD_OUTPUT);
        try {
          output.finish();
        } catch (IOException e) {
          yield new StepOutcome.OutputLost(IoErrorMessages.of(e));
        }
        yield outcome(subject, result);
      }
    };
  }

  private StepOutcome outcome(LogField subject, ProcessResult followed) {
    switch (followed.capture()) {
      case ProcessResult.OutputCapture.Complete _ -> {}
      case ProcessResult.OutputCapture.PipeHeldOpen _ ->
          messages.warn(
              "a background process of the %s holds its output open; no longer capturing it"
                  .formatted(subject.key()),
              subject);
      case ProcessResult.OutputCapture.ForwardingFailed(String cause) -> {
        return new StepOutcome.OutputLost(cause);
      }
    }
    return switch (followed.exitStatus()) {
      case ExitStatus.Exited(int code) -> new StepOutcome.Exited(code);
      case ExitStatus.Killed(int signal) -> new StepOutcome.Killed(signal);
    };
  }
}
