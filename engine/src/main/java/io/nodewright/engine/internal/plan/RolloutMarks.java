package io.nodewright.engine.internal.plan;

import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.internal.admission.Slot;
import io.nodewright.engine.internal.facts.DisruptiveWork;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.Reboot;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import java.time.Instant;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// Keeps on the Node what would otherwise be lost with a status: its batch, whether disruptive work
/// has begun, the health checks that it owes, and its last handled boot.
final class RolloutMarks {

  private RolloutMarks() {}

  /// Call after all other rules, so that the marks are in the patch that starts the work.
  ///
  /// @param settled whether nothing is left to run after this reconcile
  static void run(NodeContext node, NodeWork work, Slot slot, boolean settled) {
    boolean begun = work.disrupts() || DisruptiveWork.begun(node);
    work.put(
        work.rollout()
            .withDisrupting(begun && !settled && !work.releasesCordon())
            .withBootId(bootId(node)));
    if (settled) {
      work.put(work.rollout().withOrderKept(false));
    }
    if (begun && !node.ignored()) {
      unverified(node, work);
    }
    ReconcileContext context = node.context();
    Instant batch = context.view().status().nodePriority().get(node.name());
    if (batch != null
        && slot.running()
        && !context.view().spec().deploymentPolicy().isEmpty()
        && work.patches()) {
      work.put(work.rollout().withBatch(batch));
    }
  }

  private static String bootId(NodeContext node) {
    if (!node.context().settings().reapplyOnReboot()) {
      return "";
    }
    boolean known = node.reboot().handled() && !node.node().bootId().isEmpty();
    return known ? node.node().bootId() : Reboot.handledBootId(node.context().view(), node.node());
  }

  private static void unverified(NodeContext node, NodeWork work) {
    if (DisruptiveWork.exempt(node.node(), node.context().settings())) {
      return;
    }
    SortedSet<String> policies = new TreeSet<>(node.node().marks().unverified());
    boolean added = false;
    for (MaintenancePolicyView policy : node.context().seen().maintenancePolicies().values()) {
      added |=
          policy.spec().nodeSelector().matches(node.node().labels()) && policies.add(policy.name());
    }
    if (added) {
      work.edit(new NodeEdit.PutUnverified(List.copyOf(policies)));
    }
  }

  /// Removes the names of policies that no longer exist, which nobody else would.
  static void dropDeletedPolicies(NodeContext node, NodeWork work) {
    List<String> stored = node.node().marks().unverified();
    List<String> existing =
        stored.stream().filter(node.context().seen().maintenancePolicies()::containsKey).toList();
    if (!existing.equals(stored)) {
      work.edit(new NodeEdit.PutUnverified(existing));
    }
  }
}
