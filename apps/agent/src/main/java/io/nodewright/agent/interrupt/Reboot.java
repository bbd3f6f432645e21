package io.nodewright.agent.interrupt;

import io.nodewright.agent.process.SignalName;
import io.nodewright.agent.process.StopSignal;
import io.nodewright.agent.record.InterruptMarkers;
import io.nodewright.agent.record.StepLog;
import io.nodewright.agent.record.StepLogs;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.AgentLog;
import io.nodewright.agent.report.LogField;
import io.nodewright.agent.step.StepOutcome;
import java.time.Duration;

/// Reboots the host. A `.pending` marker with the current boot ID is written before the request and
/// kept until the boot ID changes. If the agent is killed at any point, the next run compares the
/// IDs: if they differ, the host has rebooted; if they match, it requests the reboot again.
record Reboot(
    InterruptMarkers markers,
    HostCommandRunner commands,
    StepLogs logs,
    AgentLog messages,
    StopSignal stop) {

  void run() throws AgentFailure {
    switch (RebootDecision.of(markers, this::bootId)) {
      case DONE -> messages.info(InterruptRun.DONE_BEFORE);
      case REBOOTED -> {
        markers.completePending();
        messages.info("the host has rebooted", LogField.of("boot_id", bootId()));
      }
      case REQUEST_AGAIN -> requestAgain();
      case REPLACE_AND_REQUEST -> {
        messages.warn("unreadable reboot marker replaced");
        recordAndRequest(bootId());
      }
      case REQUEST -> recordAndRequest(bootId());
    }
  }

  private String bootId() throws AgentFailure {
    return BootId.of(commands.context().root());
  }

  private void requestAgain() throws AgentFailure {
    InterruptRun.refuseAfterStopSignal(stop, RebootMethod.PLAIN.command());
    request(logs.openForInterrupt(commands.type()));
  }

  private void recordAndRequest(String bootId) throws AgentFailure {
    InterruptRun.refuseAfterStopSignal(stop, RebootMethod.PLAIN.command());
    markers.setPending(bootId);
    StepLog log;
    try {
      log = logs.openForInterrupt(commands.type());
    } catch (AgentFailure e) {
      markers.removePending(); // no reboot was requested
      throw e;
    }
    request(log);
  }

  private void request(StepLog log) throws AgentFailure {
    RebootMethod method = RebootMethod.of(commands.context().root(), commands.searchPath());
    StepOutcome outcome = commands.run(method.command(), log);
    InterruptRun.close(log, commands.type());
    switch (outcome) {
      case StepOutcome.Killed(int signal) when signal == SignalName.SIGTERM ->
          messages.info(
              "host shutdown has started and terminated the command",
              LogField.of("command", method.command().line()));
      case StepOutcome.Exited(int code) when code == 0 -> awaitShutdown(method.shutdown());
      case StepOutcome.Exited _,
          StepOutcome.Killed _,
          StepOutcome.NotStarted _,
          StepOutcome.OutputLost _ ->
          throw commands.failure(method.command(), outcome, log);
    }
  }

  /// Waits for the shutdown, then always fails: only a run after the reboot can confirm it.
  private void awaitShutdown(Duration limit) throws AgentFailure {
    if (stop.raisedWithin(limit)) {
      throw commands.failure("reboot was accepted; stopped by a signal during host shutdown");
    }
    throw commands.failure(
        "reboot was accepted, but the host is still up after %d s".formatted(limit.toSeconds()));
  }
}
