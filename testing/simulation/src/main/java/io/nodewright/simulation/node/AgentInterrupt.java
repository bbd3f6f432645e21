package io.nodewright.simulation.node;

import io.nodewright.agent.interrupt.HostCommand;
import io.nodewright.agent.interrupt.InterruptRequest;
import io.nodewright.agent.interrupt.RebootDecision;
import io.nodewright.agent.record.InterruptMarkers;
import io.nodewright.agent.report.AgentFailure;
import java.util.List;

/// One run of an interrupt container. It uses the real agent's marker files, so an interrupt that
/// reuses a `SKYHOOK_RESOURCE_ID` is skipped here as it is on a real host.
final class AgentInterrupt {

  private final Kubelet kubelet;
  private final InterruptRequest request;
  private final InterruptMarkers markers;

  /// @param argument the container's last argument
  AgentInterrupt(Kubelet kubelet, StageIdentity identity, String argument) throws AgentFailure {
    this.kubelet = kubelet;
    this.request = InterruptRequest.parse(argument);
    this.markers =
        new InterruptMarkers(
            kubelet.host().agentState(identity.packaged().nodeWright(), kubelet::now),
            identity.resourceId(),
            request.type(),
            kubelet::now);
  }

  boolean reboots() {
    return request instanceof InterruptRequest.NodeRestart;
  }

  /// Starts the run, and returns whether it has anything to do.
  boolean start() throws AgentFailure {
    return switch (request) {
      case InterruptRequest.NodeRestart _ -> startReboot();
      case InterruptRequest.ServiceRestart _, InterruptRequest.RestartAllServices _ ->
          !markers.remaining(request.commands().size()).isEmpty();
      case InterruptRequest.NoOp _ -> !markers.complete();
      case InterruptRequest.ScriptInterrupt _ -> false;
    };
  }

  private boolean startReboot() throws AgentFailure {
    return switch (RebootDecision.of(markers, kubelet::bootId)) {
      case DONE -> false;
      case REBOOTED -> {
        markers.completePending();
        yield false;
      }
      case REQUEST, REPLACE_AND_REQUEST -> {
        markers.setPending(kubelet.bootId());
        yield true;
      }
      case REQUEST_AGAIN -> true;
    };
  }

  /// Whether the config on the host keeps one of the interrupt's services from restarting.
  boolean brokenByConfig() {
    return kubelet.host().installed().values().stream()
        .flatMap(files -> files.config().values().stream())
        .anyMatch(
            text ->
                request.commands().stream()
                    .anyMatch(
                        command ->
                            kubelet.faults().breaksService(text, command.arguments().getLast())));
  }

  /// Runs the remaining commands of an interrupt that is not a reboot.
  void finish() throws AgentFailure {
    if (request instanceof InterruptRequest.NoOp) {
      markers.setComplete();
    }
    List<HostCommand> commands = request.commands();
    for (int n : markers.remaining(commands.size())) {
      HostCommand command = commands.get(n);
      if (request instanceof InterruptRequest.RestartAllServices) {
        kubelet.host().restartedAll();
      } else if (command.arguments().getFirst().equals("restart")) {
        kubelet.host().restarted(command.arguments().getLast());
      }
      markers.setComplete(n, command.line());
    }
  }
}
