package io.nodewright.engine.status;

/// A wait reason: what a node, or a package on it, is doing or waiting for. Conditions, their
/// events, the waiting-nodes metric and `explain` all render this value.
///
/// @param node empty if it applies to a package on all nodes
/// @param packageName empty if it applies to the whole node
/// @param message the cause, including the cluster's own message if there is one
/// @param since when the wait began
/// @param release the remedy; empty if none is needed
public record Verdict(
    String node, String packageName, Reason reason, String message, Since since, String release) {

  /// A wait that follows from the spec, and so applies to all nodes.
  public static Verdict onAllNodes(String packageName, Reason reason, String cause, String remedy) {
    return new Verdict("", packageName, reason, cause, new Since.Unknown(), remedy);
  }

  /// The same on another node.
  public Verdict on(String other) {
    return node.equals(other)
        ? this
        : new Verdict(other, packageName, reason, message, since, release);
  }

  /// How much attention a reason needs, in ascending order.
  public enum Severity {
    /// Not a wait.
    NONE,
    /// A normal part of a rollout.
    ROUTINE,
    /// Held by a setting or a safeguard.
    HELD,
    /// Unlikely to end without intervention.
    BLOCKED,
    /// Retries or time have run out.
    FAILED
  }

  /// What a node or package is doing or waiting for.
  public enum Reason {
    COMPLETE("Complete", Severity.NONE),
    RUNNING("Running", Severity.NONE),
    STARTING("Starting", Severity.NONE),
    RETRYING("StageRetrying", Severity.BLOCKED),
    TIMED_OUT("StageFailed", Severity.FAILED),
    WAITS_FOR_BATCH("Batch", Severity.ROUTINE),
    WAITS_FOR_ORDER("EarlierNodeWright", Severity.ROUTINE),
    WAITS_FOR_DEPENDENCY("Dependency", Severity.ROUTINE),
    WAITS_FOR_SERIAL_TURN("Serial", Severity.ROUTINE),
    WAITS_FOR_JOB_TO_GO("JobTerminating", Severity.ROUTINE),
    WAITS_FOR_CONFIG_MAP("ConfigMapPending", Severity.ROUTINE),
    WAITS_FOR_WRITE("Recording", Severity.NONE),
    WAITS_FOR_CORDON("Cordoning", Severity.NONE),
    WAITS_FOR_PODS_TO_BE_SEEN("ListingPods", Severity.ROUTINE),
    WAITS_FOR_PROTECTED_PODS("NonInterruptPodsRunning", Severity.HELD),
    DRAINING("Draining", Severity.ROUTINE),
    DRAIN_BLOCKED("DrainBlocked", Severity.BLOCKED),
    DRAIN_TIMED_OUT("DrainTimeout", Severity.FAILED),
    WAITS_FOR_INTERRUPT("Interrupt", Severity.ROUTINE),
    CONFIG_CHANGE_HELD("ConfigHeld", Severity.ROUTINE),
    CONFIG_CHANGE_OPENING("ConfigChanging", Severity.NONE),
    /// No longer reported: an uninstall removes whichever version is installed.
    UNINSTALL_SUPERSEDED("UninstallVersionChanged", Severity.BLOCKED),
    RECORD_TOO_LARGE("NodeStateTooLarge", Severity.BLOCKED),
    REBOOTED("Rebooted", Severity.ROUTINE),
    WAITS_FOR_TAINT("Tainting", Severity.ROUTINE),
    WAITS_FOR_OTHERS("RuntimeRequired", Severity.ROUTINE),
    IGNORED("Ignored", Severity.HELD),
    TAINTED("TaintNotTolerable", Severity.BLOCKED),
    PAUSED("Paused", Severity.HELD),
    DISABLED("Disabled", Severity.HELD),
    POLICY_MISSING("DeploymentPolicyNotFound", Severity.BLOCKED),
    STATE_UNREADABLE("NodeStateMalformed", Severity.BLOCKED),
    NAME_TAKEN("NameConflict", Severity.BLOCKED),
    REFUSED("RequestRejected", Severity.BLOCKED),
    SPEC_UNUSABLE("InvalidSpec", Severity.BLOCKED),
    BEING_DELETED("Deleting", Severity.ROUTINE),
    BUDGET_EXHAUSTED("BudgetExhausted", Severity.HELD),
    UNSUPPORTED_OS("NotLinux", Severity.NONE),
    MIGRATION_HELD("MigrationHeld", Severity.BLOCKED),
    ROLLOUT_STOPPED("RolloutStopped", Severity.HELD),
    DEPENDENCY_UNINSTALLED("DependencyUninstalled", Severity.BLOCKED),
    DEPENDENCY_MISSING("DependencyMissing", Severity.BLOCKED),
    POD_PENDING("PodPending", Severity.ROUTINE),
    POD_REJECTED("PodRejected", Severity.BLOCKED),
    POD_STUCK_TERMINATING("PodStuckTerminating", Severity.BLOCKED),
    LEFTOVER_POD("LeftoverPod", Severity.BLOCKED),
    MAINTENANCE_SLOT("MaintenanceSlot", Severity.ROUTINE),
    MAINTENANCE_WINDOW("MaintenanceWindow", Severity.HELD),
    MAINTENANCE_BUDGET("MaintenanceBudget", Severity.HELD),
    MAINTENANCE_TOPOLOGY("MaintenanceTopology", Severity.HELD),
    MAINTENANCE_HEALTH("MaintenanceHealthCheck", Severity.HELD),
    MAINTENANCE_POLICY_INVALID("InvalidMaintenancePolicy", Severity.BLOCKED),
    THROTTLED("Throttled", Severity.ROUTINE),
    MAINTENANCE_POLICY_UNREADABLE("MaintenancePolicyUnreadable", Severity.BLOCKED),
    MAINTENANCE_CONTROL_PLANE("MaintenanceControlPlane", Severity.HELD),
    HEALTH_CHECK_PENDING("HealthCheckPending", Severity.ROUTINE),
    HEALTH_CHECK_FAILING("HealthCheckFailing", Severity.HELD),
    HEALTH_CHECK_TIMED_OUT("HealthCheckTimeout", Severity.FAILED),
    OTHER_NODE_UNHEALTHY("OtherNodeUnhealthy", Severity.HELD),
    DRAIN_POSTPONED("DrainPostponed", Severity.HELD),
    WAITS_FOR_VOLUMES("VolumesAttached", Severity.HELD);

    private final String word;
    private final Severity severity;

    Reason(String word, Severity severity) {
      this.word = word;
      this.severity = severity;
    }

    /// The name in conditions, events and metrics.
    public String word() {
      return word;
    }

    /// Decides which of a node's reasons is reported.
    public Severity severity() {
      return severity;
    }
  }
}
