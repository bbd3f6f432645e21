package io.nodewright.simulation.node;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.nodewright.api.internal.NullDefaults;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

final class PodStatusWriter {

  private static final String DISRUPTION = "DisruptionTarget";

  private final Kubelet kubelet;
  private final Pod pod;
  private final PodContainers containers;
  private Instant startTime = Instant.EPOCH;
  private List<PodCondition> extra = List.of();

  PodStatusWriter(Kubelet kubelet, Pod pod, PodContainers containers) {
    this.kubelet = kubelet;
    this.pod = pod;
    this.containers = containers;
  }

  void startedAt(Instant time) {
    startTime = time;
  }

  Instant startTime() {
    return startTime;
  }

  /// Adds the `DisruptionTarget` condition to later status updates.
  void disrupted(String reason, String message) {
    extra = List.of(PodStatuses.condition(DISRUPTION, "True", reason, message, kubelet.now()));
  }

  void writeCurrent() {
    write(containers.phase(), "", "");
  }

  void writeTerminal(String reason, String message) {
    boolean succeeded = containers.phase().equals("Succeeded");
    write(succeeded ? "Succeeded" : "Failed", succeeded ? "" : reason, message);
  }

  void refused(String reason, String message) {
    kubelet.report(pod, stored -> PodStatuses.refused(stored, reason, message, kubelet.now()));
  }

  private void write(String phase, String reason, String message) {
    kubelet.report(
        pod,
        stored -> {
          PodStatus status =
              PodStatuses.of(stored, containers, phase, reason, message, startTime, kubelet.now());
          if (!extra.isEmpty()) {
            List<PodCondition> all = new ArrayList<>(NullDefaults.list(status.getConditions()));
            all.removeIf(each -> DISRUPTION.equals(each.getType()));
            all.addAll(extra);
            status.setConditions(all);
          }
          return status;
        });
  }
}
