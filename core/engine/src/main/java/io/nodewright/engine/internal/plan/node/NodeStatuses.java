package io.nodewright.engine.internal.plan.node;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.EventType;
import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.internal.admission.Admission;
import io.nodewright.engine.internal.admission.Admission.Effect;
import io.nodewright.engine.internal.admission.Holds;
import io.nodewright.engine.internal.admission.NodeAdmission;
import io.nodewright.engine.internal.facts.FailedStages;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.labels.NodeLabels;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.snapshot.NodeView.NodeConditions;
import io.nodewright.engine.status.NodeStatusRuleBuilder;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Verdict.Reason;
import java.util.Map;

/// Derives a node's status, and the conditions and events that go with it.
public final class NodeStatuses {
  private NodeStatuses() {}

  public static Status of(
      NodeContext node,
      NodeAdmission admission,
      Map<PackageRef, PackageRecord> entries,
      boolean complete) {
    boolean anyEntry = anyEntry(node, entries);
    Holds holds = admission.holds();
    boolean draining = node.drain().needed() && (holds.isOpen() || node.cordon().held());
    return NodeStatusRuleBuilder.builder()
        .unreadable(holds.has(Reason.STATE_UNREADABLE))
        .paused(holds.has(Reason.PAUSED))
        .complete(complete)
        .disabled(holds.has(Reason.DISABLED))
        .ignored(holds.has(Reason.IGNORED))
        .tainted(holds.has(Effect.BLOCK) || holds.has(Reason.PREFLIGHT_FAILED))
        .waitsForOrder(holds.has(Reason.WAITS_FOR_ORDER))
        .timedOut(
            FailedStages.anyFailed(node, entries)
                || node.drain().timedOut()
                || healthTimedOut(node))
        .policyMissing(holds.has(Reason.POLICY_MISSING))
        .begun(
            (node.stagesEnded() && node.health().pending())
                || (node.member()
                    && (node.unfinishedJob()
                        || (admission.running()
                            && (anyEntry || draining)
                            && !holds.has(Admission.HoldOption.QUEUE)))))
        .build()
        .status();
  }

  /// Sets the node's `NotReady` and `Erroring` conditions for the NodeWright, if either changed.
  public static void conditions(
      NodeContext node,
      NodePlanBuilder work,
      boolean complete,
      Map<PackageRef, PackageRecord> entries,
      NodeAdmission admission) {
    NodeConditions stored = node.node().conditionsOf(node.context().name());
    boolean notReady = !complete;
    boolean erroring = anyErroring(node, entries) || healthTimedOut(node);
    if (stored.present() && stored.notReady() == notReady && stored.erroring() == erroring) {
      return;
    }
    if (!stored.present() && admission.admittedNow()) {
      return; // the next reconcile sets them when it starts the first stage
    }
    var now = node.context().now();
    work.last(
        new Action.SetNodeConditions(
            node.node(),
            node.context().name(),
            new NodeConditions(
                true,
                notReady,
                stored.present() && stored.notReady() == notReady ? stored.notReadySince() : now,
                erroring,
                stored.present() && stored.erroring() == erroring ? stored.erroringSince() : now)));
  }

  public static void events(NodeContext node, NodePlanBuilder work, Status status) {
    if (status == Status.COMPLETE && newlyComplete(node)) {
      node.events(EventType.NODE_COMPLETE, "NodeWright [" + node.context().name() + "] complete.")
          .forEach(work::last);
    }
    if (node.unreadable().isPresent()
        && !node.record().statusText().equals(Status.UNKNOWN.word())) {
      node.events(EventType.NODE_STATE_MALFORMED, node.unreadable().get()).forEach(work::last);
    }
  }

  private static boolean newlyComplete(NodeContext node) {
    String before = node.record().statusText();
    return !before.equals(Status.COMPLETE.word()) && !before.equals(Status.PAUSED.word());
  }

  private static boolean anyEntry(NodeContext node, Map<PackageRef, PackageRecord> entries) {
    for (PackageSpec spec : node.packages().values()) {
      if (entries.containsKey(spec.ref())) {
        return true;
      }
    }
    return false;
  }

  private static boolean anyErroring(NodeContext node, Map<PackageRef, PackageRecord> entries) {
    for (PackageSpec spec : node.packages().values()) {
      PackageRecord entry = entries.get(spec.ref());
      if (entry != null
          && (entry.state() == StageState.ERRORING || entry.state() == StageState.UNKNOWN)) {
        return true;
      }
    }
    return false;
  }

  private static boolean healthTimedOut(NodeContext node) {
    return node.stagesEnded() && node.health().timedOut();
  }

  /// Updates the node's status annotation and labels if they are out of date. If the node is being
  /// patched anyway, also updates its annotation with the operator's version.
  public static void publish(NodeContext node, NodePlanBuilder work, Status status) {
    String word = status.word();
    if (!node.record().statusText().equals(word) || !node.record().statusLabel().equals(word)) {
      work.edit(new NodeEdit.PutStatus(status));
      ReconcileContext context = node.context();
      NodeLabels.summary(
              context.snapshot(), node.node(), Map.of(context.name(), status), context.now())
          .ifPresent(work::edit);
    }
    String version = node.context().settings().operatorVersion();
    if (!node.record().versionText().equals(version) && work.patches()) {
      work.edit(new NodeEdit.PutVersion(version));
    }
  }
}
