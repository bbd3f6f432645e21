package io.nodewright.simulation.node;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateRunning;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.Times;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

final class PodStatuses {

  private PodStatuses() {}

  /// The status of a Pod that the kubelet has accepted.
  ///
  /// @param stored the current Pod. Conditions that are unchanged or that other controllers set are
  ///   copied from it.
  /// @param reason the Pod-level reason; empty for none
  static PodStatus of(
      Pod stored,
      PodContainers containers,
      String phase,
      String reason,
      String message,
      Instant startTime,
      Instant now) {
    PodStatus status = new PodStatus();
    status.setPhase(phase);
    status.setStartTime(Times.text(startTime));
    if (!reason.isEmpty()) {
      status.setReason(reason);
      status.setMessage(message);
    }
    status.setInitContainerStatuses(
        statuses(stored.getSpec().getInitContainers(), containers.init(), true));
    status.setContainerStatuses(
        statuses(stored.getSpec().getContainers(), containers.main(), false));
    status.setConditions(conditions(stored, containers, phase, now));
    return status;
  }

  static PodStatus refused(Pod stored, String reason, String message, Instant now) {
    PodStatus status = new PodStatus();
    status.setPhase("Failed");
    status.setReason(reason);
    status.setMessage(message);
    status.setStartTime(Times.text(now));
    status.setConditions(NullDefaults.list(stored.getStatus().getConditions()));
    return status;
  }

  private static List<ContainerStatus> statuses(
      List<Container> containers, List<ContainerRecord> records, boolean init) {
    List<ContainerStatus> statuses = new ArrayList<>();
    for (int i = 0; i < containers.size(); i++) {
      statuses.add(status(containers.get(i), records.get(i), init));
    }
    return statuses;
  }

  private static ContainerStatus status(Container container, ContainerRecord record, boolean init) {
    boolean runs = record.state() instanceof ContainerRecord.State.Running;
    ContainerStatus status = new ContainerStatus();
    status.setName(container.getName());
    status.setImage(container.getImage());
    if (init && record.everRan()) {
      status.setImageID(ImageCache.imageId(NullDefaults.text(container.getImage())));
    }
    status.setReady(init ? record.succeeded() : runs);
    status.setStarted(runs);
    status.setRestartCount(record.restarts());
    status.setState(state(record.state()));
    if (!record.before().isEmpty()) {
      status.setLastState(state(record.before().getFirst()));
    }
    return status;
  }

  private static ContainerState state(ContainerRecord.State from) {
    ContainerState state = new ContainerState();
    switch (from) {
      case ContainerRecord.State.Waiting(String reason, String message) -> {
        ContainerStateWaiting waiting = new ContainerStateWaiting();
        waiting.setReason(reason);
        waiting.setMessage(message);
        state.setWaiting(waiting);
      }
      case ContainerRecord.State.Running(Instant since) -> {
        ContainerStateRunning running = new ContainerStateRunning();
        running.setStartedAt(Times.text(since));
        state.setRunning(running);
      }
      case ContainerRecord.State.Terminated(
              int code,
              String reason,
              String message,
              Instant since,
              Instant at) -> {
        ContainerStateTerminated ended = new ContainerStateTerminated();
        ended.setExitCode(code);
        ended.setReason(reason);
        if (!message.isEmpty()) {
          ended.setMessage(message);
        }
        ended.setStartedAt(Times.text(since));
        ended.setFinishedAt(Times.text(at));
        state.setTerminated(ended);
      }
    }
    return state;
  }

  private static List<PodCondition> conditions(
      Pod stored, PodContainers containers, String phase, Instant now) {
    List<PodCondition> conditions = new ArrayList<>();
    boolean over = phase.equals("Succeeded") || phase.equals("Failed");
    boolean ready =
        !over
            && containers.main().stream()
                .allMatch(each -> each.state() instanceof ContainerRecord.State.Running);
    add(conditions, stored, "Initialized", containers.initialized(), now);
    add(conditions, stored, "Ready", ready, now);
    add(conditions, stored, "PodScheduled", true, now);
    for (PodCondition each : NullDefaults.list(stored.getStatus().getConditions())) {
      if (conditions.stream().noneMatch(own -> own.getType().equals(each.getType()))) {
        conditions.add(each);
      }
    }
    return conditions;
  }

  private static void add(
      List<PodCondition> to, Pod stored, String type, boolean holds, Instant now) {
    String word = holds ? "True" : "False";
    PodCondition same =
        NullDefaults.list(stored.getStatus().getConditions()).stream()
            .filter(each -> type.equals(each.getType()) && word.equals(each.getStatus()))
            .findFirst()
            .orElse(null);
    to.add(same == null ? condition(type, word, "", "", now) : same);
  }

  /// A condition that transitions at `now`.
  static PodCondition condition(
      String type, String status, String reason, String message, Instant now) {
    PodCondition condition = new PodCondition();
    condition.setType(type);
    condition.setStatus(status);
    if (!reason.isEmpty()) {
      condition.setReason(reason);
      condition.setMessage(message);
    }
    condition.setLastTransitionTime(Times.text(now));
    return condition;
  }
}
