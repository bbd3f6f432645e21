package io.nodewright.simulation.fault;

import java.time.Duration;

/// How the kubelet responds to a new Pod.
public sealed interface PodAdmission {

  /// The default: admitted after 100 ms.
  PodAdmission ACCEPTED = new Accepted(Duration.ofMillis(100));

  /// The kubelet admits the Pod.
  ///
  /// @param after the delay from when the kubelet sees the Pod
  record Accepted(Duration after) implements PodAdmission {}

  /// An injected fault: the kubelet reports no status for the Pod until the kubelet restarts.
  record NeverAcknowledged() implements PodAdmission {}

  /// The kubelet rejects the Pod: its phase is Failed, with no container statuses.
  ///
  /// @param reason such as `OutOfcpu`, `OutOfmemory`, `OutOfpods` or `UnexpectedAdmissionError`
  record Rejected(Duration after, String reason) implements PodAdmission {}
}
