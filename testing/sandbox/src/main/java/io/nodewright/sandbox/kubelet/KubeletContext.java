package io.nodewright.sandbox.kubelet;

import java.util.concurrent.ExecutorService;

/// The dependencies that all pod workers share.
///
/// @param executor must run each task on its own thread, because tasks block
record KubeletContext(PodApi api, ExecutorService executor, BackOff backOff) {

  /// Returns a copy whose API requests are held back while `node` is down.
  KubeletContext on(NodeRuntime node) {
    return new KubeletContext(new NodeUpGatedPodApi(api, node.runtime()), executor, backOff);
  }
}
