package io.nodewright.agent.step;

import io.nodewright.agent.config.Mode;
import io.nodewright.agent.config.Step;
import io.nodewright.agent.record.StepLog;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.AgentLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The result of a step that an inspection ran, without a completion marker or a log file.
///
/// @param lastStdoutLine the last line that is not blank, or empty; may contain secrets
/// @param output the last lines of stdout and stderr, for use in messages
public record CapturedStep(
    Step step, StepOutcome outcome, String lastStdoutLine, List<String> output) {

  public CapturedStep {
    output = List.copyOf(output);
  }

  /// Runs the step, and forwards its output as a stage does.
  ///
  /// @throws AgentFailure if stdout cannot be written
  public static CapturedStep run(Mode mode, Step step, StepContext context, AgentLog messages)
      throws AgentFailure {
    AgentOutput output = new AgentOutput(context, new StepLog.Disabled());
    StepHeader.print(context.stdout(), mode, step, new PackageVersionsForStep.None());
    StepRun run = stepRun(context, messages);
    StepOutcome outcome =
        switch (run.prepare(step)) {
          case StepRun.Prepared.CannotStart(var notStarted) -> notStarted;
          case StepRun.Prepared.Ready ready -> run.run(step, ready, output);
        };
    return new CapturedStep(step, outcome, output.lastStdoutLine(), output.lastLines(step));
  }

  /// Why the step could not start, as far as that is known without starting it.
  public static Optional<String> whyNotRunnable(Step step, StepContext context, AgentLog messages) {
    return stepRun(context, messages).prepare(step)
            instanceof StepRun.Prepared.CannotStart(var outcome)
        ? Optional.of(outcome.cause())
        : Optional.empty();
  }

  private static StepRun stepRun(StepContext context, AgentLog messages) {
    return new StepRun(context, new PackageVersionsForStep.None(), messages);
  }

  public boolean succeeded() {
    return outcome.success(step);
  }

  /// The end of the step's output, followed by how it ended.
  public List<String> describe() {
    List<String> lines = new ArrayList<>(output);
    lines.add(outcome.describe(step));
    return lines;
  }
}
