package io.nodewright.sandbox.kubelet;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.UnaryOperator;

/// The current state of each container of a pod. Thread-safe.
final class PodContainerStates {
  private final SequencedMap<String, ContainerRecord> init = new LinkedHashMap<>();
  private final SequencedMap<String, ContainerRecord> main = new LinkedHashMap<>();

  /// Starts with every container waiting.
  PodContainerStates(Pod pod) {
    boolean hasInit = !pod.getSpec().getInitContainers().isEmpty();
    String reason = hasInit ? "PodInitializing" : "ContainerCreating";
    fill(init, pod.getSpec().getInitContainers(), reason);
    fill(main, pod.getSpec().getContainers(), reason);
  }

  synchronized void update(String name, UnaryOperator<ContainerRecord> change) {
    SequencedMap<String, ContainerRecord> records = init.containsKey(name) ? init : main;
    records.computeIfPresent(name, (_, record) -> change.apply(record));
  }

  synchronized ContainerRecord of(String name) {
    ContainerRecord record = init.containsKey(name) ? init.get(name) : main.get(name);
    if (record == null) {
      throw new IllegalArgumentException("the pod has no container " + name);
    }
    return record;
  }

  /// A snapshot of the init containers, in spec order.
  synchronized SequencedMap<String, ContainerRecord> init() {
    return new LinkedHashMap<>(init);
  }

  /// A snapshot of the regular containers, in spec order.
  synchronized SequencedMap<String, ContainerRecord> main() {
    return new LinkedHashMap<>(main);
  }

  /// Whether all init containers have succeeded.
  synchronized boolean initialized() {
    return init.values().stream().allMatch(ContainerRecord::succeeded);
  }

  /// Restores the container states from the pod's status after a kubelet restart. Containers that
  /// were running are marked as lost.
  ///
  /// @return whether any container had been started
  synchronized boolean recover(Pod pod, Instant now) {
    boolean started = false;
    for (ContainerStatus status : pod.getStatus().getInitContainerStatuses()) {
      started |= recover(init, status, now);
    }
    for (ContainerStatus status : pod.getStatus().getContainerStatuses()) {
      started |= recover(main, status, now);
    }
    return started;
  }

  /// Marks the unfinished containers of a terminated pod as `ContainerStatusUnknown`. Skips init
  /// containers that never ran, and all regular containers if initialization did not finish.
  synchronized void markUnfinishedUnknown(Instant now) {
    init.replaceAll((_, record) -> withUnknownExit(record, record.everRan(), now));
    boolean initialized = initialized();
    main.replaceAll((_, record) -> withUnknownExit(record, initialized, now));
  }

  private static ContainerRecord withUnknownExit(
      ContainerRecord record, boolean began, Instant now) {
    boolean ended = record.state() instanceof ContainerState.Terminated;
    return began && !ended ? record.toTerminated(ContainerExit.notLocated(now)) : record;
  }

  private static boolean recover(
      Map<String, ContainerRecord> records, ContainerStatus status, Instant now) {
    Optional<ContainerState> state = reported(status, now);
    state.ifPresent(
        known ->
            records.computeIfPresent(
                status.getName(),
                (_, _) ->
                    new ContainerRecord(
                        known,
                        List.of(),
                        status.getRestartCount() == null ? 0 : status.getRestartCount(),
                        status.getImageID() == null ? "" : status.getImageID())));
    return state.isPresent();
  }

  private static Optional<ContainerState> reported(ContainerStatus status, Instant now) {
    if (status.getState() == null) {
      return Optional.empty();
    }
    var terminated = status.getState().getTerminated();
    if (terminated != null) {
      Instant started = instant(terminated.getStartedAt(), now);
      ContainerExit exit =
          new ContainerExit(
              terminated.getExitCode(),
              terminated.getReason() == null ? "" : terminated.getReason(),
              terminated.getMessage() == null ? "" : terminated.getMessage(),
              instant(terminated.getFinishedAt(), now),
              false);
      return Optional.of(new ContainerState.Terminated(id(status), started, exit));
    }
    var running = status.getState().getRunning();
    return running == null
        ? Optional.empty()
        : Optional.of(
            new ContainerState.Terminated(
                id(status), instant(running.getStartedAt(), now), ContainerExit.lost(now)));
  }

  private static String id(ContainerStatus status) {
    return status.getContainerID() == null ? "" : status.getContainerID();
  }

  private static Instant instant(
      @org.jspecify.annotations.Nullable String text, Instant otherwise) {
    return text == null ? otherwise : Instant.parse(text);
  }

  private static void fill(
      Map<String, ContainerRecord> into, List<Container> containers, String reason) {
    containers.forEach(container -> into.put(container.getName(), ContainerRecord.waiting(reason)));
  }
}
