package io.nodewright.agent.interrupt;

import io.nodewright.agent.process.StopSignal;
import io.nodewright.agent.record.InterruptMarkers;
import io.nodewright.agent.record.StepLog;
import io.nodewright.agent.record.StepLogs;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.AgentLog;
import io.nodewright.agent.report.FailurePhase;
import io.nodewright.agent.report.IoErrorMessages;
import io.nodewright.agent.step.StepContext;
import io.nodewright.agent.step.StepOutcome;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/// Performs an interrupt once per `SKYHOOK_RESOURCE_ID`. Commands that have a completion marker are
/// skipped, so a killed run resumes at the first command without one.
public record InterruptRun(
    InterruptRequest request,
    InterruptMarkers markers,
    StepContext context,
    StepLogs logs,
    AgentLog messages,
    StopSignal stop) {

  static final String DONE_BEFORE = "interrupt already done for this resource id";
  private static final String OPTIONAL_UNITS = "NODEWRIGHT_OPTIONAL_UNITS";
  private static final StepOutcome NO_SUCH_UNIT = new StepOutcome.Exited(5);

  public void run() throws AgentFailure {
    markers.sweep();
    HostCommandRunner commands = new HostCommandRunner(request.type(), context, messages);
    switch (request) {
      case InterruptRequest.NodeRestart _ ->
          new Reboot(markers, commands, logs, messages, stop).run();
      case InterruptRequest.ServiceRestart _ -> runRemaining(request.commands(), commands);
      case InterruptRequest.RestartAllServices _ -> {
        String searchPath = context.stepEnvironment().getOrDefault("PATH", "");
        runRemaining(List.of(SysctlReload.on(context.root(), searchPath)), commands);
      }
      case InterruptRequest.NoOp _ -> {
        if (markers.complete()) {
          messages.info(DONE_BEFORE);
        } else {
          markers.setComplete();
        }
      }
      case InterruptRequest.ScriptInterrupt _ ->
          messages.info("interrupt \"" + request.type() + "\": nothing to do");
    }
  }

  private void runRemaining(List<HostCommand> wanted, HostCommandRunner commands)
      throws AgentFailure {
    List<Integer> remaining = markers.remaining(wanted.size());
    if (remaining.isEmpty()) {
      messages.info(DONE_BEFORE);
      return;
    }
    refuseAfterStopSignal(stop, wanted.get(remaining.getFirst()));
    StepLog log = logs.openForInterrupt(request.type());
    try {
      for (int n : remaining) {
        runOne(n, wanted.get(n), commands, log);
      }
    } catch (AgentFailure e) {
      closeQuietly(log);
      throw e;
    }
    close(log, request.type());
  }

  private void runOne(int n, HostCommand command, HostCommandRunner commands, StepLog log)
      throws AgentFailure {
    refuseAfterStopSignal(stop, command);
    StepOutcome outcome = commands.run(command, log);
    if (outcome.equals(NO_SUCH_UNIT) && optional(command)) {
      messages.warn("skipped \"%s\" : there is no such unit".formatted(command.line()));
    } else if (!(outcome instanceof StepOutcome.Exited(int code) && code == 0)) {
      throw commands.failure(command, outcome, log);
    }
    markers.setComplete(n, command.line());
  }

  private boolean optional(HostCommand command) {
    return Stream.of(context.stepEnvironment().getOrDefault(OPTIONAL_UNITS, "").split(" ", -1))
        .map(HostCommand::restartOf)
        .anyMatch(command::equals);
  }

  static void close(StepLog log, String type) throws AgentFailure {
    try {
      log.close();
    } catch (IOException e) {
      throw FailurePhase.LOG.failure(
          "old logs of interrupt \"%s\" cannot be removed: %s"
              .formatted(type, IoErrorMessages.of(e)));
    }
  }

  /// Closes the log. An error is only a warning, so that it does not hide the command's failure.
  private void closeQuietly(StepLog log) {
    try {
      log.close();
    } catch (IOException e) {
      messages.warn("log: old logs cannot be removed: " + IoErrorMessages.of(e));
    }
  }

  static void refuseAfterStopSignal(StopSignal stop, HostCommand command) throws AgentFailure {
    if (stop.raised()) {
      throw AgentFailure.of(
          "stopped by a signal before interrupt command \"" + command.line() + "\"");
    }
  }
}
