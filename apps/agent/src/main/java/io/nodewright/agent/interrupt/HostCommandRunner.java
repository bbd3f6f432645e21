package io.nodewright.agent.interrupt;

import io.nodewright.agent.process.Command;
import io.nodewright.agent.process.SignalName;
import io.nodewright.agent.record.StepLog;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.AgentLog;
import io.nodewright.agent.report.LogField;
import io.nodewright.agent.step.AgentOutput;
import io.nodewright.agent.step.ProgramRunner;
import io.nodewright.agent.step.StepContext;
import io.nodewright.agent.step.StepOutcome;
import io.nodewright.agent.step.StepRoot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Runs an interrupt's commands chrooted into the host, in the package directory. They get the
/// container's environment without the step-specific variables.
///
/// @param type the interrupt type, such as `node_restart`, for messages
record HostCommandRunner(String type, StepContext context, AgentLog messages) {

  private static final String STAGE = "interrupt";

  String searchPath() {
    return context.stepEnvironment().getOrDefault("PATH", "");
  }

  StepOutcome run(HostCommand command, StepLog log) {
    String searchPath = searchPath();
    Optional<HostExecutable> found =
        HostExecutable.find(context.root(), command.program(), searchPath);
    if (found.isEmpty()) {
      return new StepOutcome.NotStarted(
          "interrupt command \"%s\" was not found on the host (searched %s)"
              .formatted(command.program(), searchPath));
    }
    StepRoot place = context.stepRoot(true);
    Command program =
        new Command(
            place.changeTo(),
            place.prefix() + context.copy(),
            programPath(found.get(), place),
            command.arguments(),
            context.stepEnvironment());
    return new ProgramRunner(context, messages)
        .run(
            program,
            found.get().file(),
            place,
            LogField.of("command", command.line()),
            new AgentOutput(context, log));
  }

  /// The path to execute. In prefix mode (no chroot), symlinks are resolved first, because an
  /// absolute symlink would otherwise lead to the container's files.
  private String programPath(HostExecutable found, StepRoot place) {
    return place.prefix().isEmpty()
        ? found.hostPath()
        : place.prefix() + context.root().hostPath(found.file());
  }

  /// Describes a failed command, including its systemd unit, exit code or signal, and log file.
  AgentFailure failure(HostCommand command, StepOutcome outcome, StepLog log) {
    List<LogField> details = new ArrayList<>();
    details.add(LogField.of("stage", STAGE));
    details.add(LogField.of("command", command.line()));
    details.addAll(command.about());
    String text =
        switch (outcome) {
          case StepOutcome.Exited(int code) -> {
            details.add(LogField.of("exit_code", Integer.toString(code)));
            yield "command failed";
          }
          case StepOutcome.Killed(int signal) -> {
            details.add(LogField.of("signal", SignalName.of(signal)));
            yield "command failed";
          }
          case StepOutcome.NotStarted(String cause) -> cause;
          case StepOutcome.OutputLost(String cause) -> "output cannot be forwarded: " + cause;
        };
    details.add(LogField.of("log", log.hostPath().orElse("none")));
    return AgentFailure.ofInterrupt(type, text, details);
  }

  /// An interrupt failure that no particular command caused.
  AgentFailure failure(String text) {
    return AgentFailure.ofInterrupt(type, text, List.of());
  }
}
