package io.nodewright.engine.internal.plan;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeActions;
import io.nodewright.engine.action.StageJob;
import io.nodewright.engine.internal.admission.BarrierBypass;
import io.nodewright.engine.internal.admission.Holds;
import io.nodewright.engine.internal.admission.RolloutNodes;
import io.nodewright.engine.internal.admission.Slot;
import io.nodewright.engine.internal.admission.UnhealthyNodeCheck;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.PolicyExemption;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageProgress;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.status.HeldNodes;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/// The actions for one node, and its resulting status.
///
/// @param actions what is done; empty when nothing is
/// @param status the node's status by what is stored: the resource says nothing of a node that a
///   write has yet to make true
/// @param complete whether the host runs the spec, by what is stored
/// @param settled whether nothing is left to run now, by what is stored
/// @param published the record as it is copied to the status
/// @param started stages that begin
/// @param verdicts of the node and its packages
/// @param podsWanted whether the node's pods have to be watched
/// @param told what was reported and stands
/// @param plain whether the conditions of the NodeWright have nothing to tell of the node
/// @param changesAt when the plan may change by time alone; [Instant#MAX] when it does not
public record NodePlan(
    Optional<NodeActions> actions,
    Status status,
    boolean complete,
    boolean settled,
    NodeState published,
    List<StageJob> started,
    List<Verdict> verdicts,
    boolean podsWanted,
    SortedMap<String, String> told,
    boolean plain,
    Instant changesAt) {

  /// Plans a node.
  public static NodePlan of(NodeContext node, Slot slot, SharedState shared) {
    NodeWork work = new NodeWork(node);
    if (!slot.holds().open()) {
      work.hold();
    }
    List<StageJob> started = List.of();
    if (!node.busy()) {
      started = applyRules(node, work, slot, shared);
    } else if (HeldNodes.reported(node.context().view().status())) {
      // A node with writes in flight gets no actions, but must not drop out of the condition.
      NodeWork discarded = new NodeWork(node);
      applyRules(node, discarded, slot, shared);
      discarded.verdicts().forEach(work::report);
    }
    return finish(node, work, slot, started);
  }

  private static List<StageJob> applyRules(
      NodeContext node, NodeWork work, Slot slot, SharedState shared) {
    if (node.unreadable().isPresent()) {
      return List.of();
    }
    if (node.reboot().due()) {
      RebootReset.run(node, work);
      return List.of();
    }
    node.packages().values().forEach(spec -> ConfigReset.run(spec, node, work));
    PauseWork.run(node, work);
    JobReview.run(node, work, !node.context().view().paused());
    DrainWork.run(node, work, !slot.holds().open());
    List<StageJob> started = StageStarts.run(node, work, shared, hold(node, slot));
    if (node.context().metadataStale(node.name())) {
      work.metadata();
    }
    lookAtName(node, work);
    return started;
  }

  /// Why no stage may start on the node.
  private static Optional<Verdict> hold(NodeContext node, Slot slot) {
    return slot.holds().open() && node.drain().timedOut()
        ? Optional.of(DrainWait.of(node, ""))
        : slot.holds().waitReason(node);
  }

  private static void reportWait(
      NodeContext node,
      NodeWork work,
      Slot slot,
      boolean settled,
      boolean delivered,
      boolean complete) {
    for (JobFacts job : node.ownJobs()) {
      BlockingJob blocking = new BlockingJob(job);
      if (blocking.leftover()) {
        work.report(blocking.leftoverPod(""));
      }
    }
    if (complete) {
      work.report("", Reason.COMPLETE, "complete", new Since.Unknown(), "");
    }
    if (settled || node.stagesEnded()) {
      HealthWork.report(node, work);
    }
    if (DrainWait.outlastsHold(node, slot.holds())) {
      work.report(DrainWait.forRecordedBlockers(node));
    }
    if (settled && !delivered) {
      work.report(
          "",
          Reason.CONFIG_CHANGE_HELD,
          "waiting for a configMap change to be delivered",
          new Since.Unknown(),
          "");
    }
    if (!settled || (work.holdsCordon() && !node.health().keepsCordon())) {
      hold(node, slot).ifPresent(work::report);
    }
  }

  /// Nothing is created on a node while one of the names that it needs is taken, so that name is
  /// looked at instead. A package's ConfigMap is created for all nodes at once, and met again
  /// there.
  private static void lookAtName(NodeContext node, NodeWork work) {
    node.nameTaken()
        .filter(refusal -> !refusal.key().node().isEmpty())
        .filter(refusal -> !refusal.retryAt().isAfter(node.context().now()))
        .ifPresent(refusal -> work.last(new Action.LookAtName(refusal, node.context().view())));
  }

  private static NodePlan finish(
      NodeContext node, NodeWork work, Slot slot, List<StageJob> started) {
    SortedMap<PackageRef, PackageRecord> entries = work.entries();
    boolean stays = node.unreadable().isPresent() || work.recordStays();
    boolean settled = stays ? node.settled() : satisfies(node, entries, node.packages());
    boolean delivered =
        stays
            ? node.facts().packages().complete()
            : settled && satisfies(node, entries, node.context().packages());
    boolean complete = delivered && !HealthWork.pending(node, work);
    Status status = NodeStatuses.of(node, slot, entries, complete);
    // A newly admitted node is patched by the next reconcile anyway. A reset node has no status
    // until its reboot is recorded.
    boolean reset = node.reboot().due() && node.unreadable().isEmpty();
    if (!reset) {
      release(node, work, slot, settled);
      NodeStatuses.conditions(node, work, complete, entries, slot);
    }
    HealthWork.run(node, work);
    RolloutMarks.run(node, work, slot, settled);
    if (!slot.admittedNow() && !reset) {
      work.publish(status);
    }
    NodeStatuses.events(node, work, status);
    reportWait(node, work, slot, settled, delivered, complete);
    boolean postponed = node.busy() || slot.throttled();
    List<Action> actions = postponed ? List.of() : work.actions();
    Instant changesAt = RequeueAfter.changesAt(node, slot);
    return new NodePlan(
        actions.isEmpty()
            ? Optional.empty()
            : Optional.of(
                new NodeActions(
                    node.name(), node.unfinishedJob() || !node.entries().isEmpty(), actions)),
        stays ? status : NodeStatuses.of(node, slot, node.entries(), node.complete()),
        node.complete(),
        node.settled(),
        node.record().state().published(),
        started,
        work.verdicts(),
        podsWanted(node) && slot.holds().open(),
        postponed ? stillEmitted(node) : work.told(),
        plain(node, slot) && work.retryAt().equals(Instant.MAX),
        work.retryAt().isBefore(changesAt) ? work.retryAt() : changesAt);
  }

  /// Returns the node to service if its work is over, or cannot begin for now.
  private static void release(NodeContext node, NodeWork work, Slot slot, boolean settled) {
    boolean over =
        (settled || RolloutNodes.leftAlone(node) || givesWay(node, slot.holds()))
            && !node.health().keepsCordon();
    if (over && !node.context().view().paused() && letsGo(node)) {
      CordonEnd.run(node, work);
    }
    if (settled) {
      RebootReset.forgetReboot(node, work);
    }
    ScaleDownWork.run(node, work);
    TaintWork.run(node, work);
  }

  private static boolean givesWay(NodeContext node, Holds holds) {
    return holds.has(Reason.MAINTENANCE_WINDOW)
        || (holds.has(Reason.WAITS_FOR_ORDER) && BarrierBypass.releases(node))
        || (holds.has(Reason.OTHER_NODE_UNHEALTHY) && UnhealthyNodeCheck.releases(node));
  }

  /// The watch stays open between stages, because reopening it takes a list and a TLS handshake.
  private static boolean podsWanted(NodeContext node) {
    return node.drain().needed() || (node.record().cordons() && !node.settled());
  }

  private static boolean satisfies(
      NodeContext node,
      SortedMap<PackageRef, PackageRecord> entries,
      SortedMap<String, PackageSpec> packages) {
    return PackageProgress.nodeComplete(
        new NodeState.Known(entries), packages, node.context().view().deleting(), Map.of());
  }

  private static boolean plain(NodeContext node, Slot slot) {
    return node.unreadable().isEmpty()
        && !node.ignored()
        && node.untolerated().isEmpty()
        && node.record().drainBlocked().isEmpty()
        && !node.node().marks().unverified().present()
        && !dependsOnPods(node, slot)
        && !anyUninstall(node);
  }

  /// Before its turn, a schedulable node's pods matter only if some are protected.
  private static boolean dependsOnPods(NodeContext node, Slot slot) {
    if (!node.settled()
        && PolicyExemption.candidate(node)
        && !PolicyExemption.policies(node).isEmpty()) {
      return true;
    }
    return node.drain().needed()
        && (slot.running()
            || node.node().unschedulable()
            || node.record().cordons()
            || !node.drain().heldBy().isEmpty());
  }

  private static boolean anyUninstall(NodeContext node) {
    for (PackageRecord entry : node.entries().values()) {
      if (entry.inUninstallCycle()) {
        return true;
      }
    }
    return false;
  }

  /// Whether a complete node gives its cordon back now: an ignored one is left alone, and so is
  /// every node of a disabled NodeWright.
  private static boolean letsGo(NodeContext node) {
    return node.unreadable().isEmpty() && !node.ignored() && !node.context().view().disabled();
  }

  /// Nothing new is known of a node whose list runs: what was reported it stands.
  private static SortedMap<String, String> stillEmitted(NodeContext node) {
    // Its keys start with its name and a space, and "!" is the next character.
    return node.context().emittedBefore().subMap(node.name() + " ", node.name() + "!");
  }
}
