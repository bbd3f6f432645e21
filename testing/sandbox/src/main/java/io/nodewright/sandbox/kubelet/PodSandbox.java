package io.nodewright.sandbox.kubelet;

import io.fabric8.kubernetes.api.model.Container;

/// The prepared environment in which one pod's containers run, like a CRI pod sandbox.
public interface PodSandbox extends AutoCloseable {
  /// Starts `container`.
  ///
  /// @param attempt how many times it was started before
  StartOutcome start(Container container, int attempt);

  /// Removes what the containers shared, such as volumes. Their logs are kept.
  @Override
  void close();
}
