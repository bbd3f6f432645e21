package io.nodewright.sandbox.kubelet;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// Injects kubelet faults for tests.
public final class KubeletFaults {
  private volatile Duration statusDelay = Duration.ZERO;
  private final Map<PodDisposition.Rejected, Predicate<Pod>> refusals = new ConcurrentHashMap<>();

  /// Rejects each new pod that matches `which`, like a kubelet on a full node.
  ///
  /// @param reason the pod's status reason, such as `OutOfpods`
  public void refuse(String reason, String message, Predicate<Pod> which) {
    refusals.put(new PodDisposition.Rejected(reason, message), which);
  }

  /// Undoes [#refuse]. A delay set with [#delayPodStatus] stays in effect.
  public void clear() {
    refusals.clear();
  }

  /// The rejection that applies to `pod`, if any.
  Optional<PodDisposition.Rejected> refusal(Pod pod) {
    return refusals.entrySet().stream()
        .filter(refusal -> refusal.getValue().test(pod))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /// Delays the status updates of unfinished pods by up to `delay` and sends only the latest, like
  /// a kubelet that polls its container runtime. By default every change is reported immediately.
  public void delayPodStatus(Duration delay) {
    statusDelay = delay;
  }

  Duration statusDelay() {
    return statusDelay;
  }
}
