package io.nodewright.simulation.fault;

import java.time.Duration;

/// Decides which faults to inject. The simulated cluster calls it wherever something can fail, and
/// the default methods describe a healthy, fast cluster. A result may depend on the arguments and
/// the virtual time, but never on earlier calls.
///
/// Events that happen at a set time, such as crashes and reboots, are scheduled by the scenario
/// instead.
public interface FaultPlan {

  default RequestOutcome request(RequestInfo request) {
    return RequestOutcome.QUICK;
  }

  /// How a watch event is delivered to one subscriber.
  default WatchDelivery watch(WatchEventInfo change) {
    return WatchDelivery.AT_ONCE;
  }

  /// How long a list takes to reach its subscriber after the API server has read it.
  default Duration listDelay(String subscriber, long version) {
    return Duration.ZERO;
  }

  /// Whether watches drop the event that a terminating Job is gone.
  default boolean losesJobDeletions() {
    return false;
  }

  /// Whether a config file with this text keeps the service from restarting.
  default boolean breaksService(String text, String service) {
    return false;
  }

  /// Whether and when the kubelet admits a new Pod.
  default PodAdmission pod(PodInfo pod) {
    return PodAdmission.ACCEPTED;
  }

  /// Whether an image pull succeeds.
  ///
  /// @param pull the number of earlier attempts by this container
  default boolean imageAvailable(PodInfo pod, String image, int pull) {
    return true;
  }

  /// The outcome of one run of an init container.
  default StepOutcome step(StepInfo step) {
    return StepOutcome.SUCCEEDS;
  }

  /// Whether the agent keeps the "step done" files of other package versions, as older agents did.
  default boolean keepsStaleMarkers() {
    return false;
  }

  /// Whether the Pod stays in Terminating until it is force-deleted, as with an unkillable process.
  /// Called when its deletion begins.
  default boolean stuckTerminating(PodInfo pod) {
    return false;
  }

  /// Whether the container runtime has lost the Pod's containers after a power loss. They are then
  /// reported as `ContainerStatusUnknown` instead of with exit code 255.
  default boolean containersForgotten(PodInfo pod) {
    return false;
  }

  /// How long the Pod takes to exit after SIGTERM. It is killed if this exceeds its grace period.
  default Duration shutdownTime(PodInfo pod) {
    return Duration.ofMillis(200);
  }

  /// Why the API server rejects this Job's Pods (quota, Pod security, a webhook); empty if it
  /// accepts them.
  default String podCreationRefused(String job) {
    return "";
  }

  /// Whether the agent reports an error instead of the result of this inspection.
  default boolean inspectionFails(StepInfo step) {
    return false;
  }

  /// How far the clock of a node or an operator process is ahead of the control plane's.
  default Duration clockSkew(String machine) {
    return Duration.ZERO;
  }
}
