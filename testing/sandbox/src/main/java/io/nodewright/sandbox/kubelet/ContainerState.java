package io.nodewright.sandbox.kubelet;

import java.time.Instant;

sealed interface ContainerState {
  /// Not running yet, or waiting for a restart.
  ///
  /// @param reason such as `CrashLoopBackOff`
  /// @param message may be empty
  record Waiting(String reason, String message) implements ContainerState {}

  record Running(String id, Instant startedAt, boolean ready) implements ContainerState {}

  /// Terminated.
  ///
  /// @param id empty if the container never ran
  record Terminated(String id, Instant startedAt, ContainerExit exit) implements ContainerState {}
}
