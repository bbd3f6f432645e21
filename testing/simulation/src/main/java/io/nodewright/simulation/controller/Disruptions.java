package io.nodewright.simulation.controller;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.Times;
import io.nodewright.simulation.server.ApiClient;
import io.nodewright.simulation.server.DeleteRequest;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.server.ObjectPart;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Disrupts Pods as Kubernetes does: sets the `DisruptionTarget` condition, then deletes the Pod.
public final class Disruptions {

  private static final String TYPE = "DisruptionTarget";

  private Disruptions() {}

  /// Evicts a Pod as the eviction API does, but without checking PodDisruptionBudgets.
  ///
  /// @return false if the Pod does not exist
  public static boolean evict(ApiClient client, String pod, Instant now) {
    Optional<Pod> stored = client.get(Kind.POD, pod);
    stored.ifPresent(
        each ->
            disrupt(
                client, each, "EvictionByEvictionAPI", "Eviction API: evicting", false, -1, now));
    return stored.isPresent();
  }

  /// Sets `DisruptionTarget` on a Pod and deletes it.
  ///
  /// @param fails also set the phase to Failed, for a Pod that has no kubelet to do so
  /// @param grace in seconds; negative to use the Pod's own grace period
  static void disrupt(
      ApiClient client,
      Pod pod,
      String reason,
      String message,
      boolean fails,
      long grace,
      Instant now) {
    String name = pod.getMetadata().getName();
    client.edit(
        Kind.POD,
        name,
        ObjectPart.STATUS,
        stored -> {
          stored.setStatus(marked(stored, reason, message, fails, now));
          return stored;
        });
    client.delete(Kind.POD, name, DeleteRequest.of(pod.getMetadata().getUid()).withGrace(grace));
  }

  private static PodStatus marked(
      Pod pod, String reason, String message, boolean fails, Instant now) {
    PodStatus from = pod.getStatus();
    PodStatus status = new PodStatus();
    status.setPhase(fails && !PodOutcomes.terminal(pod) ? "Failed" : from.getPhase());
    status.setReason(from.getReason());
    status.setMessage(from.getMessage());
    status.setStartTime(from.getStartTime());
    status.setInitContainerStatuses(from.getInitContainerStatuses());
    status.setContainerStatuses(from.getContainerStatuses());
    PodCondition condition = new PodCondition();
    condition.setType(TYPE);
    condition.setStatus("True");
    condition.setReason(reason);
    condition.setMessage(message);
    condition.setLastTransitionTime(Times.text(now));
    List<PodCondition> conditions = new ArrayList<>(NullDefaults.list(from.getConditions()));
    conditions.removeIf(each -> TYPE.equals(each.getType()));
    conditions.add(condition);
    status.setConditions(conditions);
    return status;
  }
}
