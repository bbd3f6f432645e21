package io.nodewright.sandbox.kubelet;

import java.time.Instant;
import java.util.concurrent.CompletableFuture;

/// A handle to a started container.
public interface RunningContainer {
  String id();

  String imageId();

  Instant startedAt();

  /// Completes when the container is ready; by default, immediately.
  default CompletableFuture<Void> ready() {
    return CompletableFuture.completedFuture(null);
  }

  /// Completes when the container terminates.
  CompletableFuture<ContainerExit> exit();

  /// Sends SIGTERM.
  void terminate();

  /// Sends SIGKILL.
  void kill();
}
