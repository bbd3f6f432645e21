package io.nodewright.sandbox.kubelet;

import java.util.concurrent.ExecutorService;

/// The dependencies that all pod workers share.
///
/// @param executor must run each task on its own thread, because tasks block
record KubeletParts(PodApi api, ExecutorService executor, BackOff backOff) {

  /// Returns a copy whose API requests are held back while `node` is down.
  KubeletParts on(NodeRuntime node) {
    return new KubeletParts(new NodePodApi(api, node.runtime()), executor, backOff);
  }
}
