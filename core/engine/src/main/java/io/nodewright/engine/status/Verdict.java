package io.nodewright.engine.status;

import java.util.Optional;
import java.util.stream.Stream;

/// A wait reason: what a node, or a package on it, is doing or waiting for. Conditions, their
/// events, the waiting-nodes metric and `kubectl nodewright explain` all render this value.
///
/// @param node empty if it applies to a package on all nodes
/// @param packageName empty if it applies to the whole node
/// @param message the cause, including the cluster's own message if there is one
/// @param since when the wait began
/// @param remedy what the user can do; empty if no action is needed
public record Verdict(
    String node, String packageName, Reason reason, String message, Since since, String remedy) {

  /// A wait that is caused by the spec, and so applies to all nodes.
  public static Verdict onAllNodes(String packageName, Reason reason, String cause, String remedy) {
    return new Verdict("", packageName, reason, cause, new Since.Unknown(), remedy);
  }

  /// A copy for another node.
  public Verdict on(String other) {
    return node.equals(other)
        ? this
        : new Verdict(other, packageName, reason, message, since, remedy);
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
    /// A retry limit or a timeout has been reached.
    FAILED
  }

  /// What a wait depends on.
  public enum Category {
    /// The operator's own next step. Also used for reasons that are not waits.
    PROGRESS,
    /// Jobs and their pods.
    STAGE,
    /// Batches, budgets, other NodeWrights, or a pause.
    SCHEDULING,
    /// The cordon, and the pods and volumes that must leave the node.
    DRAIN,
    /// The spec and its config.
    SPEC,
    /// The Node's labels, taints and annotations.
    NODE,
    /// Permission from a MaintenancePolicy.
    MAINTENANCE,
    /// The node's own health checks.
    HEALTH
  }

  /// Whether all nodes that wait for the same reason share one start time.
  public enum WaitStartScope {
    /// Each node's wait begins separately.
    NODE,
    /// The wait begins for all affected nodes at once.
    ROLLOUT
  }

  /// What a node or package is doing or waiting for.
  public enum Reason {
    COMPLETE("Complete", Severity.NONE, Category.PROGRESS),
    RUNNING("Running", Severity.NONE, Category.PROGRESS),
    STARTING("Starting", Severity.NONE, Category.PROGRESS),
    RETRYING("StageRetrying", Severity.BLOCKED, Category.STAGE),
    TIMED_OUT("StageFailed", Severity.FAILED, Category.STAGE),
    WAITS_FOR_BATCH("Batch", Severity.ROUTINE, Category.SCHEDULING),
    WAITS_FOR_ORDER("EarlierNodeWright", Severity.ROUTINE, Category.SCHEDULING),
    WAITS_FOR_DEPENDENCY("Dependency", Severity.ROUTINE, Category.STAGE),
    WAITS_FOR_SERIAL_TURN("Serial", Severity.ROUTINE, Category.STAGE),
    WAITS_FOR_JOB_TO_GO("JobTerminating", Severity.ROUTINE, Category.STAGE),
    WAITS_FOR_CONFIG_MAP("ConfigMapPending", Severity.ROUTINE, Category.SPEC),
    WAITS_FOR_WRITE("Recording", Severity.NONE, Category.PROGRESS),
    WAITS_FOR_CORDON("Cordoning", Severity.NONE, Category.DRAIN),
    WAITS_FOR_PODS_TO_BE_SEEN("ListingPods", Severity.ROUTINE, Category.DRAIN),
    WAITS_FOR_PROTECTED_PODS("NonInterruptPodsRunning", Severity.HELD, Category.DRAIN),
    DRAINING("Draining", Severity.ROUTINE, Category.DRAIN),
    DRAIN_BLOCKED("DrainBlocked", Severity.BLOCKED, Category.DRAIN),
    DRAIN_TIMED_OUT("DrainTimeout", Severity.FAILED, Category.DRAIN),
    WAITS_FOR_INTERRUPT("Interrupt", Severity.ROUTINE, Category.STAGE),
    CONFIG_CHANGE_HELD("ConfigHeld", Severity.ROUTINE, Category.SPEC),
    CONFIG_CHANGE_OPENING("ConfigChanging", Severity.NONE, Category.SPEC),
    /// No longer reported: an uninstall removes whichever version is installed.
    UNINSTALL_SUPERSEDED("UninstallVersionChanged", Severity.BLOCKED, Category.SPEC),
    RECORD_TOO_LARGE("NodeStateTooLarge", Severity.BLOCKED, Category.NODE),
    REBOOTED("Rebooted", Severity.ROUTINE, Category.PROGRESS),
    WAITS_FOR_TAINT("Tainting", Severity.ROUTINE, Category.NODE),
    WAITS_FOR_OTHERS("RuntimeRequired", Severity.ROUTINE, Category.NODE),
    IGNORED("Ignored", Severity.HELD, Category.NODE),
    TAINTED("TaintNotTolerable", Severity.BLOCKED, Category.NODE),
    PAUSED("Paused", Severity.HELD, Category.SCHEDULING, WaitStartScope.ROLLOUT),
    DISABLED("Disabled", Severity.HELD, Category.SCHEDULING, WaitStartScope.ROLLOUT),
    POLICY_MISSING(
        "DeploymentPolicyNotFound", Severity.BLOCKED, Category.SPEC, WaitStartScope.ROLLOUT),
    STATE_UNREADABLE("NodeStateMalformed", Severity.BLOCKED, Category.NODE),
    NAME_TAKEN("NameConflict", Severity.BLOCKED, Category.STAGE),
    REFUSED("RequestRejected", Severity.BLOCKED, Category.STAGE),
    SPEC_UNUSABLE("InvalidSpec", Severity.BLOCKED, Category.SPEC, WaitStartScope.ROLLOUT),
    BEING_DELETED("Deleting", Severity.ROUTINE, Category.PROGRESS),
    BUDGET_EXHAUSTED("BudgetExhausted", Severity.HELD, Category.SCHEDULING, WaitStartScope.ROLLOUT),
    UNSUPPORTED_OS("NotLinux", Severity.NONE, Category.NODE),
    MIGRATION_HELD("MigrationHeld", Severity.BLOCKED, Category.SCHEDULING),
    ROLLOUT_STOPPED("RolloutStopped", Severity.HELD, Category.SCHEDULING, WaitStartScope.ROLLOUT),
    DEPENDENCY_UNINSTALLED("DependencyUninstalled", Severity.BLOCKED, Category.SPEC),
    DEPENDENCY_MISSING("DependencyMissing", Severity.BLOCKED, Category.SPEC),
    POD_PENDING("PodPending", Severity.ROUTINE, Category.STAGE),
    POD_REJECTED("PodRejected", Severity.BLOCKED, Category.STAGE),
    POD_STUCK_TERMINATING("PodStuckTerminating", Severity.BLOCKED, Category.DRAIN),
    LEFTOVER_POD("LeftoverPod", Severity.BLOCKED, Category.STAGE),
    MAINTENANCE_SLOT("MaintenanceSlot", Severity.ROUTINE, Category.MAINTENANCE),
    MAINTENANCE_WINDOW(
        "MaintenanceWindow", Severity.HELD, Category.MAINTENANCE, WaitStartScope.ROLLOUT),
    MAINTENANCE_BUDGET(
        "MaintenanceBudget", Severity.HELD, Category.MAINTENANCE, WaitStartScope.ROLLOUT),
    MAINTENANCE_TOPOLOGY(
        "MaintenanceTopology", Severity.HELD, Category.MAINTENANCE, WaitStartScope.ROLLOUT),
    MAINTENANCE_HEALTH(
        "MaintenanceHealthCheck", Severity.HELD, Category.MAINTENANCE, WaitStartScope.ROLLOUT),
    MAINTENANCE_POLICY_INVALID(
        "InvalidMaintenancePolicy", Severity.BLOCKED, Category.MAINTENANCE, WaitStartScope.ROLLOUT),
    THROTTLED("Throttled", Severity.ROUTINE, Category.SCHEDULING),
    MAINTENANCE_POLICY_UNREADABLE(
        "MaintenancePolicyUnreadable",
        Severity.BLOCKED,
        Category.MAINTENANCE,
        WaitStartScope.ROLLOUT),
    MAINTENANCE_CONTROL_PLANE(
        "MaintenanceControlPlane", Severity.HELD, Category.MAINTENANCE, WaitStartScope.ROLLOUT),
    HEALTH_CHECK_PENDING("HealthCheckPending", Severity.ROUTINE, Category.HEALTH),
    HEALTH_CHECK_FAILING("HealthCheckFailing", Severity.HELD, Category.HEALTH),
    HEALTH_CHECK_TIMED_OUT("HealthCheckTimeout", Severity.FAILED, Category.HEALTH),
    OTHER_NODE_UNHEALTHY("OtherNodeUnhealthy", Severity.HELD, Category.MAINTENANCE),
    DRAIN_POSTPONED("DrainPostponed", Severity.HELD, Category.MAINTENANCE),
    WAITS_FOR_VOLUMES("VolumesAttached", Severity.HELD, Category.DRAIN),
    APPROVAL("Approval", Severity.HELD, Category.SCHEDULING, WaitStartScope.ROLLOUT),
    ROLLED_BACK("RolledBack", Severity.FAILED, Category.SPEC, WaitStartScope.ROLLOUT),
    PREFLIGHT("Preflight", Severity.ROUTINE, Category.STAGE),
    PREFLIGHT_FAILED("PreflightFailed", Severity.BLOCKED, Category.STAGE),
    INSPECTING("Inspecting", Severity.ROUTINE, Category.STAGE),
    NODE_NOT_READY("NodeNotReady", Severity.BLOCKED, Category.NODE),
    /// A wait that should take seconds has lasted ten minutes.
    OVERDUE("Overdue", Severity.BLOCKED, Category.PROGRESS),
    JOB_BACK_OFF("JobBackOff", Severity.BLOCKED, Category.STAGE),
    DRAIN_DELAY("DrainDelay", Severity.ROUTINE, Category.DRAIN);

    private final String word;
    private final Severity severity;

    private final Category category;
    private final WaitStartScope scope;

    Reason(String word, Severity severity, Category category) {
      this(word, severity, category, WaitStartScope.NODE);
    }

    Reason(String word, Severity severity, Category category, WaitStartScope scope) {
      this.word = word;
      this.severity = severity;
      this.category = category;
      this.scope = scope;
    }

    /// The reason with this [#word]; empty if this version does not know it.
    public static Optional<Reason> of(String word) {
      return Stream.of(values()).filter(each -> each.word.equals(word)).findFirst();
    }

    public Category category() {
      return category;
    }

    public WaitStartScope scope() {
      return scope;
    }

    /// The name in conditions, events and metrics.
    public String word() {
      return word;
    }

    /// The severity, which decides which of a node's reasons is reported.
    public Severity severity() {
      return severity;
    }
  }

  /// @deprecated use [#remedy]
  @Deprecated
  public String release() {
    return remedy();
  }
}
