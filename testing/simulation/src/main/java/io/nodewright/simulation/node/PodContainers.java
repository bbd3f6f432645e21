package io.nodewright.simulation.node;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.Times;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;

/// The states of one Pod's containers, indexed in order with init containers first.
final class PodContainers {

  private static final int LOST_CODE = 255;
  private static final int UNKNOWN_CODE = 137;

  private final Pod pod;
  private final boolean never;
  private final List<ContainerRecord> init = new ArrayList<>();
  private final List<ContainerRecord> main = new ArrayList<>();

  PodContainers(Pod pod) {
    this.pod = pod;
    never = "Never".equals(pod.getSpec().getRestartPolicy());
    List<Container> first = NullDefaults.list(pod.getSpec().getInitContainers());
    String reason = first.isEmpty() ? "ContainerCreating" : "PodInitializing";
    first.forEach(_ -> init.add(ContainerRecord.waiting(reason)));
    pod.getSpec().getContainers().forEach(_ -> main.add(ContainerRecord.waiting(reason)));
  }

  List<ContainerRecord> init() {
    return Collections.unmodifiableList(init);
  }

  List<ContainerRecord> main() {
    return Collections.unmodifiableList(main);
  }

  int size() {
    return init.size() + main.size();
  }

  boolean isInit(int index) {
    return index < init.size();
  }

  Container container(int index) {
    return isInit(index)
        ? pod.getSpec().getInitContainers().get(index)
        : pod.getSpec().getContainers().get(index - init.size());
  }

  ContainerRecord get(int index) {
    return isInit(index) ? init.get(index) : main.get(index - init.size());
  }

  void change(int index, UnaryOperator<ContainerRecord> change) {
    if (isInit(index)) {
      init.set(index, change.apply(init.get(index)));
    } else {
      main.set(index - init.size(), change.apply(main.get(index - init.size())));
    }
  }

  boolean initialized() {
    return init.stream().allMatch(ContainerRecord::succeeded);
  }

  /// The index of the first container that has not succeeded; [#size] if all have.
  int next() {
    for (int i = 0; i < size(); i++) {
      if (!get(i).succeeded()) {
        return i;
      }
    }
    return size();
  }

  boolean anyRuns() {
    return init.stream().anyMatch(each -> each.state() instanceof ContainerRecord.State.Running)
        || main.stream().anyMatch(each -> each.state() instanceof ContainerRecord.State.Running);
  }

  boolean anyEverRan() {
    return init.stream().anyMatch(ContainerRecord::everRan)
        || main.stream().anyMatch(ContainerRecord::everRan);
  }

  /// The Pod's phase, derived from its containers.
  String phase() {
    boolean anyFailed =
        init.stream().anyMatch(ContainerRecord::failed)
            || main.stream().anyMatch(ContainerRecord::failed);
    if (never && anyFailed) {
      return "Failed";
    }
    if (!initialized()) {
      return "Pending";
    }
    if (main.stream().allMatch(ContainerRecord::succeeded)) {
      return "Succeeded";
    }
    return main.stream().anyMatch(ContainerRecord::everRan) ? "Running" : "Pending";
  }

  /// Simulates a new Pod sandbox, in which every init container runs again.
  void startOver() {
    UnaryOperator<ContainerRecord> again =
        each ->
            each.state() instanceof ContainerRecord.State.Waiting
                ? each
                : each.waits("PodInitializing", "");
    init.replaceAll(again);
    main.replaceAll(again);
  }

  void endRunning(int code, Instant now) {
    UnaryOperator<ContainerRecord> end =
        each ->
            each.state() instanceof ContainerRecord.State.Running
                ? each.ends(code, "Error", now)
                : each;
    init.replaceAll(end);
    main.replaceAll(end);
  }

  /// Called when the Pod is terminated. Marks each container that should have run but has no exit
  /// code as `ContainerStatusUnknown`.
  void giveUp(Instant now) {
    init.replaceAll(each -> each.everRan() ? unseen(each, now) : each);
    if (initialized()) {
      main.replaceAll(each -> unseen(each, now));
    }
  }

  private static ContainerRecord unseen(ContainerRecord record, Instant now) {
    return record.state() instanceof ContainerRecord.State.Terminated
        ? record
        : record.ends(UNKNOWN_CODE, "ContainerStatusUnknown", now);
  }

  /// Restores the container states from the Pod's status after a reboot.
  void adopt(Pod pod) {
    adopt(init, NullDefaults.list(pod.getStatus().getInitContainerStatuses()));
    adopt(main, NullDefaults.list(pod.getStatus().getContainerStatuses()));
  }

  /// Marks running containers as lost, after a power loss or the machine's replacement.
  ///
  /// @param forgotten whether the container runtime has no record of them
  void lose(boolean forgotten, Instant now) {
    UnaryOperator<ContainerRecord> lost =
        each ->
            each.state() instanceof ContainerRecord.State.Running
                ? forgotten
                    ? each.ends(UNKNOWN_CODE, "ContainerStatusUnknown", now)
                    : each.ends(LOST_CODE, "Unknown", now)
                : each;
    init.replaceAll(lost);
    main.replaceAll(lost);
  }

  private static void adopt(List<ContainerRecord> records, List<ContainerStatus> statuses) {
    for (int i = 0; i < Math.min(records.size(), statuses.size()); i++) {
      ContainerStatus status = statuses.get(i);
      ContainerState state = status.getState();
      int restarts = NullDefaults.number(status.getRestartCount(), 0);
      if (state != null && state.getRunning() != null) {
        Instant since = Times.parse(state.getRunning().getStartedAt()).orElse(Instant.EPOCH);
        records.set(
            i, new ContainerRecord(new ContainerRecord.State.Running(since), List.of(), restarts));
      } else if (state != null && state.getTerminated() != null) {
        var ended = state.getTerminated();
        records.set(
            i,
            new ContainerRecord(
                new ContainerRecord.State.Terminated(
                    NullDefaults.number(ended.getExitCode(), 0),
                    NullDefaults.text(ended.getReason()),
                    NullDefaults.text(ended.getMessage()),
                    Times.parse(ended.getStartedAt()).orElse(Instant.EPOCH),
                    Times.parse(ended.getFinishedAt()).orElse(Instant.EPOCH)),
                List.of(),
                restarts));
      }
    }
  }
}
