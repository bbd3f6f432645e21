package io.nodewright.sandbox.kubelet;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;

/// Wraps a [PodApi] so that a node sends no requests while it is down.
record NodeUpGatedPodApi(PodApi api, ContainerRuntime runtime) implements PodApi {
  @Override
  public Result writeStatus(Pod pod, PodStatus status) {
    return runtime.up() ? api.writeStatus(pod, status) : Result.TRY_AGAIN;
  }

  @Override
  public Result remove(Pod pod) {
    return runtime.up() ? api.remove(pod) : Result.TRY_AGAIN;
  }
}
