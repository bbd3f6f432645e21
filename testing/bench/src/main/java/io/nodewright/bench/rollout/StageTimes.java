package io.nodewright.bench.rollout;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.sandbox.hollow.HollowStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Measures the time between a node's stages. It hooks into the hollow kubelets instead of watching
/// pods, which would add load to the API server.
final class StageTimes implements HollowStep.Rule {

  private static final HollowStep.Rule STEPS = HollowStep.succeedAfter(Duration.ofMillis(100));

  private final Map<String, LatestPod> latest = new HashMap<>();
  private final Set<String> pods = new HashSet<>();
  private final List<Long> gaps = new ArrayList<>();

  private record LatestPod(String pod, long endsAt) {}

  @Override
  public HollowStep of(Pod pod, Container container, int attempt) {
    HollowStep step = STEPS.of(pod, container, attempt);
    started(
        pod.getSpec().getNodeName(), pod.getMetadata().getUid(), System.nanoTime(), step.takes());
    return step;
  }

  synchronized void started(String node, String pod, long now, Duration takes) {
    pods.add(pod);
    LatestPod before = latest.put(node, new LatestPod(pod, now + takes.toNanos()));
    if (before != null && !before.pod().equals(pod)) {
      gaps.add(now - before.endsAt());
    }
  }

  /// A percentile of the time from the end of one stage's pod to the start of the next, in seconds.
  synchronized double gap(int percent) {
    return gaps.stream().sorted().skip(gaps.size() * (long) percent / 100).findFirst().orElse(0L)
        / 1e9;
  }

  synchronized int pods() {
    return pods.size();
  }
}
