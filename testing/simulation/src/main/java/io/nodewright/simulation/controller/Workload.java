package io.nodewright.simulation.controller;

/// An application that runs in the cluster, and whose Pods a drain has to deal with.
///
/// @param app its name, and the `app` label of its Pods
/// @param replicas the desired number of Pods; ignored for DAEMON and MIRROR
/// @param minAvailable `minAvailable` of its PodDisruptionBudget; 0 for no budget
/// @param graceSeconds the termination grace period of its Pods
/// @param isProtected whether its Pods have the label that `podNonInterruptLabels` selects
public record Workload(
    String app, Type type, int replicas, int minAvailable, int graceSeconds, boolean isProtected) {

  /// The label of protected Pods. Its value is `yes`.
  public static final String PROTECTED_LABEL = "spared";

  public static final String NAMESPACE = "work";

  /// What creates and owns the workload's Pods.
  public enum Type {
    /// A ReplicaSet, which replaces deleted Pods on a schedulable node.
    REPLICAS,
    /// A DaemonSet, with one Pod on each node, even a cordoned one.
    DAEMON,
    /// A static Pod on each node.
    MIRROR,
    /// A Pod without a controller.
    BARE,
    /// A Pod without a controller that returns to the first node, even a cordoned one.
    RETURNING,
    /// A Pod without a controller that completes immediately.
    FINISHED
  }
}
