package io.nodewright.agent.inspect;

import io.nodewright.agent.config.Mode;
import io.nodewright.agent.config.PackageConfig;
import io.nodewright.agent.config.Step;
import io.nodewright.agent.host.ExpectedFiles;
import io.nodewright.agent.host.RootDirComparison;
import io.nodewright.agent.inspect.InspectionReport.Result;
import io.nodewright.agent.process.StopSignal;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.AgentLog;
import io.nodewright.agent.step.CapturedStep;
import io.nodewright.agent.step.StepContext;
import io.nodewright.agent.step.StepOutcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;

/// Carries out an [Inspection] of a package whose config.json is valid.
public record Inspector(
    PackageConfig config, StepContext context, AgentLog messages, StopSignal stop) {
  /// Leaves room for the output of failed checks in a 4 KiB termination message.
  private static final int MAX_FILES = 10;

  /// Inspects the host, considering the steps of `stages`.
  ///
  /// @throws AgentFailure if the inspection cannot be carried out
  public InspectionReport run(Inspection inspection, List<Mode> stages) throws AgentFailure {
    return switch (inspection) {
      case PREFLIGHT -> preflight(stages);
      case NEEDS_INTERRUPT -> needsInterrupt();
      case RECHECK -> recheck(stages);
    };
  }

  private InspectionReport preflight(List<Mode> stages) throws AgentFailure {
    if (!stages.stream().allMatch(Mode::uninstalls)) {
      requireConfigFiles();
      RootDirComparison.requireInstallable(context.root(), context.copy());
    }
    SequencedSet<String> problems = new LinkedHashSet<>();
    for (Mode stage : stages) {
      for (Mode mode : List.of(stage, stage.check().orElseThrow())) {
        for (Step step : config.steps(mode)) {
          CapturedStep.whyNotRunnable(step, context, messages).ifPresent(problems::add);
        }
      }
    }
    return InspectionReport.of(
        problems.isEmpty() ? Result.VALID : Result.INVALID, List.copyOf(problems));
  }

  /// The most disruptive answer of any step.
  private InspectionReport needsInterrupt() throws AgentFailure {
    List<Step> steps = config.steps(Mode.NEEDS_INTERRUPT);
    if (steps.isEmpty()) {
      return InspectionReport.of(
          Result.INTERRUPT, List.of("the package has no needs-interrupt step"));
    }
    requireConfigFiles();
    Result strongest = Result.LIVE;
    List<String> details = new ArrayList<>();
    for (Step step : steps) {
      CapturedStep ran = capture(Mode.NEEDS_INTERRUPT, step);
      if (!ran.succeeded()) {
        return InspectionReport.error(Inspection.NEEDS_INTERRUPT, ran.describe());
      }
      Optional<Result> answer =
          Result.of(ran.lastStdoutLine())
              .filter(List.of(Result.LIVE, Result.DRAIN, Result.INTERRUPT)::contains);
      if (answer.isEmpty()) {
        return InspectionReport.error(
            Inspection.NEEDS_INTERRUPT,
            List.of(
                "step \"%s\" must end its stdout with the line live, drain or interrupt, not \"%s\""
                    .formatted(step.path(), ran.lastStdoutLine())));
      }
      strongest = answer.get().compareTo(strongest) > 0 ? answer.get() : strongest;
      ran.output().stream().filter(line -> !line.equals(answer.get().word())).forEach(details::add);
    }
    return InspectionReport.of(strongest, details);
  }

  /// Drift that one check has found stands, even if another could not run.
  private InspectionReport recheck(List<Mode> stages) throws AgentFailure {
    requireConfigFiles();
    RootDirComparison files = RootDirComparison.of(context.root(), context.copy());
    List<String> drift = new ArrayList<>(abridged(files.differences()));
    List<String> unknown = new ArrayList<>(abridged(files.unreadable()));
    int checked = files.files();
    for (Mode stage : stages) {
      Mode check = stage.check().orElseThrow();
      for (Step step : config.steps(check)) {
        CapturedStep ran = capture(check, step);
        checked++;
        if (!ran.succeeded()) {
          List<String> lines = ran.outcome() instanceof StepOutcome.Exited ? drift : unknown;
          // One script is often the check of several stages.
          if (Collections.indexOfSubList(lines, ran.describe()) < 0) {
            lines.addAll(ran.describe());
          }
        }
      }
    }
    if (!drift.isEmpty()) {
      drift.addAll(unknown);
      return InspectionReport.of(Result.DRIFTED, drift);
    }
    if (checked == 0) {
      unknown.add("the package has no check step for these stages, and no root_dir file");
    }
    return unknown.isEmpty()
        ? InspectionReport.of(Result.CLEAN, List.of())
        : InspectionReport.error(Inspection.RECHECK, unknown);
  }

  private static List<String> abridged(List<String> files) {
    if (files.size() <= MAX_FILES) {
      return files;
    }
    List<String> shown = new ArrayList<>(files.subList(0, MAX_FILES));
    shown.add("and %d more files".formatted(files.size() - MAX_FILES));
    return shown;
  }

  private void requireConfigFiles() throws AgentFailure {
    ExpectedFiles.require(context.root(), context.copy(), config.expectedConfigFiles());
  }

  /// A step that fails while the pod terminates may have failed for that reason.
  private CapturedStep capture(Mode mode, Step step) throws AgentFailure {
    requireNotStopped(step);
    CapturedStep ran = CapturedStep.run(mode, step, context, messages);
    requireNotStopped(step);
    return ran;
  }

  private void requireNotStopped(Step step) throws AgentFailure {
    if (stop.raised()) {
      throw AgentFailure.of("stopped by a signal at step \"" + step.path() + "\"");
    }
  }
}
