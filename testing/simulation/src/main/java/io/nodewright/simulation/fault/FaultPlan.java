package io.nodewright.simulation.fault;

import java.time.Duration;

/// Decides which faults to inject. The simulated cluster calls it wherever something can fail, and
/// the default methods describe a healthy, fast cluster. A result may depend on the arguments and
/// the virtual time, but never on earlier calls.
///
/// Events that happen at a set time, such as crashes and reboots, are scheduled by the scenario
/// instead.
public interface FaultPlan {

  /// The outcome of a request to the API server.
  default RequestFate request(RequestFacts request) {
    return RequestFate.QUICK;
  }

  /// How a watch event is delivered to one subscriber.
  default WatchFate watch(WatchFacts change) {
    return WatchFate.AT_ONCE;
  }

  /// Whether and when the kubelet admits a new Pod.
  default PodFate pod(PodFacts pod) {
    return PodFate.ACCEPTED;
  }

  /// Whether an image pull succeeds.
  ///
  /// @param pull the number of earlier attempts by this container
  default boolean imageThere(PodFacts pod, String image, int pull) {
    return true;
  }

  /// The outcome of one run of an init container.
  default StepFate step(StepFacts step) {
    return StepFate.SUCCEEDS;
  }

  /// Whether the agent keeps the step markers of other package versions, as older agents did.
  default boolean staleMarkersCount() {
    return false;
  }

  /// Whether the Pod stays in Terminating until it is force-deleted, as with an unkillable process.
  /// Called when its deletion begins.
  default boolean stuckTerminating(PodFacts pod) {
    return false;
  }

  /// Whether the container runtime has lost the Pod's containers after a power loss. They are then
  /// reported as `ContainerStatusUnknown` instead of with exit code 255.
  default boolean containersForgotten(PodFacts pod) {
    return false;
  }

  /// How long the Pod takes to exit after SIGTERM. It is killed if this exceeds its grace period.
  default Duration endsAfterAsked(PodFacts pod) {
    return Duration.ofMillis(200);
  }

  /// Why the API server rejects this Job's Pods (quota, Pod security, a webhook); empty if it
  /// accepts them.
  default String podCreationRefused(String job) {
    return "";
  }
}
