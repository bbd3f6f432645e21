package io.nodewright.engine.internal.plan;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeActions;
import io.nodewright.engine.action.StageJob;
import io.nodewright.engine.internal.admission.RolloutNodes;
import io.nodewright.engine.internal.admission.Slot;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageProgress;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.status.HeldNodes;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/// The actions for one node, and its resulting status.
///
/// @param actions what is done; empty when nothing is
/// @param status the node's status by what is stored: the resource says nothing of a node that a
///   write has yet to make true
/// @param complete whether every package is complete by what is stored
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
    NodeState published,
    List<StageJob> started,
    List<Verdict> verdicts,
    boolean podsWanted,
    SortedMap<String, String> told,
    boolean plain,
    Instant changesAt) {

  /// Plans a node.
  public static NodePlan of(NodeContext node, Slot slot, ConfigGates gates) {
    NodeWork work = new NodeWork(node);
    List<StageJob> started = List.of();
    if (!node.busy()) {
      started = applyRules(node, work, slot, gates);
    } else if (HeldNodes.reported(node.context().view().status())) {
      // A node with writes in flight gets no actions, but must not drop out of the condition.
      NodeWork discarded = new NodeWork(node);
      applyRules(node, discarded, slot, gates);
      discarded.verdicts().forEach(work::report);
    }
    return finish(node, work, slot, started);
  }

  private static List<StageJob> applyRules(
      NodeContext node, NodeWork work, Slot slot, ConfigGates gates) {
    if (node.unreadable().isPresent()) {
      return List.of();
    }
    if (node.reboot().due()) {
      RebootReset.run(node, work);
      return List.of();
    }
    gates.reset(node, work);
    PauseWork.run(node, work);
    JobReview.run(node, work, !node.context().view().paused());
    DrainWork.run(node, work, !slot.holds().open());
    List<StageJob> started = StageStarts.run(node, work, gates, hold(node, slot), slot.nodeOrder());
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

  private static void reportWait(NodeContext node, NodeWork work, Slot slot, boolean complete) {
    for (JobFacts job : node.ownJobs()) {
      BlockingJob blocking = new BlockingJob(job);
      if (blocking.leftover()) {
        work.report(blocking.leftoverPod(""));
      }
    }
    if (complete) {
      work.report("", Reason.COMPLETE, "complete", new Since.Unknown(), "");
    }
    if (!complete || work.holdsCordon()) {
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
    boolean complete = stays ? node.complete() : completeAfter(node, entries);
    Status status = NodeStatuses.of(node, slot, entries, complete);
    // A newly admitted node is patched by the next reconcile anyway. A reset node has no status
    // until its reboot is recorded.
    boolean reset = node.reboot().due() && node.unreadable().isEmpty();
    if (!slot.admittedNow() && !reset) {
      work.publish(status);
    }
    boolean done = (status == Status.COMPLETE && complete) || RolloutNodes.leftAlone(node);
    boolean windowClosed =
        slot.holds().has(Reason.MAINTENANCE_WINDOW) && !node.context().view().paused();
    if ((done || windowClosed) && !reset && letsGo(node)) {
      CordonEnd.run(node, work);
    }
    if (!reset) {
      ScaleDownWork.run(node, work);
      TaintWork.run(node, work);
      NodeStatuses.conditions(node, work, complete, entries, slot);
    }
    NodeStatuses.events(node, work, status);
    reportWait(node, work, slot, complete);
    Optional<NodeActions> actions =
        node.busy() || slot.throttled() || work.idle()
            ? Optional.empty()
            : Optional.of(
                new NodeActions(
                    node.name(),
                    node.unfinishedJob() || !node.entries().isEmpty(),
                    work.actions()));
    return new NodePlan(
        actions,
        stays ? status : NodeStatuses.of(node, slot, node.entries(), node.complete()),
        node.complete(),
        node.record().state().published(),
        started,
        work.verdicts(),
        podsWanted(node) && slot.holds().open(),
        node.busy() || slot.throttled() ? stillEmitted(node) : work.told(),
        plain(node, slot),
        RequeueAfter.changesAt(node, slot));
  }

  /// The watch stays open between stages, because reopening it takes a list and a TLS handshake.
  private static boolean podsWanted(NodeContext node) {
    return node.drain().needed() || (node.record().cordons() && !node.complete());
  }

  private static boolean completeAfter(
      NodeContext node, SortedMap<PackageRef, PackageRecord> entries) {
    return PackageProgress.nodeComplete(
        new NodeState.Known(entries),
        node.context().packages(),
        node.context().view().deleting(),
        node.context().changedKeys());
  }

  private static boolean plain(NodeContext node, Slot slot) {
    return node.unreadable().isEmpty()
        && !node.ignored()
        && node.untolerated().isEmpty()
        && node.record().drainBlocked().isEmpty()
        && !dependsOnPods(node, slot)
        && !anyUninstall(node);
  }

  /// Before its turn, a schedulable node's pods matter only if some are protected.
  private static boolean dependsOnPods(NodeContext node, Slot slot) {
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
