package io.nodewright.engine.internal.report;

import io.nodewright.engine.drain.DrainBlocker;
import io.nodewright.engine.drain.DrainTexts;
import io.nodewright.engine.internal.facts.DeletionReadiness.DeletionHold;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.internal.plan.PlannedNode;
import io.nodewright.engine.internal.plan.drain.DrainWait;
import io.nodewright.engine.internal.plan.stage.DependencyWait;
import io.nodewright.engine.lifecycle.PackageProgress;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.status.Conditions;
import io.nodewright.engine.status.HeldNodes;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Texts;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Derives the NodeWright's conditions from its node plans.
final class ConditionReport {

  private final ReconcileContext context;
  private final Scope scope;
  private final List<PlannedNode> notable = new ArrayList<>();

  /// @param planned the nodes that were planned individually; the others affect no condition
  ConditionReport(ReconcileContext context, Scope scope, List<PlannedNode> planned) {
    this.context = context;
    this.scope = scope;
    for (PlannedNode each : planned) {
      if (!each.plan().unremarkable()) {
        notable.add(each);
      }
    }
  }

  /// @param status the NodeWright's overall status
  /// @param complete the nodes on which every package is complete
  /// @param applied the message for the latest stage start; empty if none started in this reconcile

  Conditions all(
      Status status,
      String readyReason,
      ByName<Status> statuses,
      List<String> complete,
      Optional<String> applied,
      Optional<DeletionHold> deletionBlocked) {
    Conditions conditions =
        new Conditions(
            context.view().status().conditions(), context.view().generation(), context.now());
    String ready = Texts.ready(complete, statuses);
    RolloutReport.rolledBack(context)
        .ifPresentOrElse(
            wait ->
                conditions.set("Ready", false, wait.reason().word(), wait.message() + ". " + ready),
            () -> conditions.set("Ready", status == Status.COMPLETE, readyReason, ready));
    transition(conditions, status, ready);
    blocked(conditions);
    drainBlocked(conditions);
    skipped(conditions);
    applied.ifPresentOrElse(
        message -> conditions.set("ApplyPackage", true, "ApplyPackage", message),
        () -> conditions.keep("ApplyPackage"));
    if (context.policyMissing()) {
      conditions.set(
          "DeploymentPolicyNotFound",
          true,
          "DeploymentPolicyNotFound",
          "DeploymentPolicy \"" + context.view().spec().deploymentPolicy() + "\" not found");
    }

    uninstall(conditions);
    malformed(conditions);
    deletionBlocked.ifPresent(
        hold -> conditions.set("DeletionBlocked", true, hold.reason(), hold.message()));
    UnsupportedNodes.addTo(conditions, scope);
    return conditions;
  }

  static String readyReason(Status status) {
    return switch (status) {
      case COMPLETE -> "NodesConverged";
      case IN_PROGRESS -> "Progressing";
      case BLOCKED -> "Blocked";
      case ERRORING -> "Erroring";
      case PAUSED -> "Paused";
      case WAITING -> "Waiting";
      case DISABLED -> "Disabled";
      case UNKNOWN -> "Unknown";
    };
  }

  private void transition(Conditions conditions, Status status, String ready) {
    Status before = context.view().status().status();
    boolean moved = context.view().status().present() && before != status;
    conditions.setTransition(
        status == Status.COMPLETE,
        status.word(),
        moved ? "Transitioned [%s] -> [%s]".formatted(before.word(), status.word()) : ready);
  }

  private void blocked(Conditions conditions) {
    List<Verdict> waits = new ArrayList<>();
    for (PackageSpec spec : context.packages().values()) {
      DependencyWait.of(context, spec)
          .filter(wait -> wait.reason() == Reason.DEPENDENCY_MISSING || !doneEverywhere(spec))
          .ifPresent(waits::add);
    }
    waits.sort(Comparator.comparing(wait -> wait.reason() == Reason.DEPENDENCY_MISSING));
    if (waits.isEmpty()) {
      notable.stream()
          .map(PlannedNode::node)
          .filter(node -> !node.drain().heldBy().isEmpty())
          .forEach(node -> waits.add(DrainWait.forProtectedPods(node)));
    }
    if (!waits.isEmpty()) {
      conditions.set("Blocked", true, waits.getFirst().reason().word(), HeldNodes.list(waits));
    }
  }

  private void drainBlocked(Conditions conditions) {
    List<Verdict> waits = new ArrayList<>();
    SortedMap<String, List<DrainBlocker>> blockers = new TreeMap<>();
    for (PlannedNode each : notable) {
      NodeContext node = each.node();
      // Stored drain blockers may be stale while the node is on hold, so omit them. The exceptions
      // are a suspended drain and unreadable state, where nothing newer is known.
      boolean current =
          each.holds().isOpen()
              || each.holds().has(Reason.STATE_UNREADABLE)
              || DrainWait.outlastsHold(node, each.holds());
      if (current && !node.record().drainBlocked().isEmpty()) {
        blockers.put(node.name(), node.record().drainBlocked());
        waits.add(DrainWait.forRecordedBlockers(node));
      }
    }
    if (!waits.isEmpty()) {
      conditions.set("DrainBlocked", true, DrainTexts.reason(blockers), HeldNodes.list(waits));
    }
  }

  private boolean doneEverywhere(PackageSpec spec) {
    for (NodeContext node : scope.representatives().values()) {
      if (!PackageProgress.done(spec, node.entries(), List.of())) {
        return false;
      }
    }
    return true;
  }

  private void skipped(Conditions conditions) {
    SortedSet<String> tainted = new TreeSet<>();
    SortedSet<String> ignored = new TreeSet<>();
    for (PlannedNode each : notable) {
      NodeContext node = each.node();
      if ((each.holds().has(Reason.TAINTED) || each.holds().has(Reason.TAINTED_AFTER_CHANGE))
          && !each.plan().complete()) {
        tainted.add(node.name());
      }
      if (each.holds().has(Reason.IGNORED)) {
        ignored.add(node.name());
      }
    }
    conditions.set(
        "TaintNotTolerable",
        !tainted.isEmpty(),
        "TaintNotTolerable",
        tainted.isEmpty()
            ? "All nodes have tolerable taints."
            : Texts.skipped(
                tainted, "taints that are not tolerable", "taints that are not tolerable"));
    conditions.set(
        "NodesIgnored",
        !ignored.isEmpty(),
        "NodesIgnored",
        ignored.isEmpty()
            ? "No nodes have ignore label set."
            : Texts.skipped(ignored, "ignore label set", "ignore label set"));
  }

  private void uninstall(Conditions conditions) {
    SortedSet<String> running = new TreeSet<>();
    SortedSet<String> failing = new TreeSet<>();
    for (PlannedNode each : notable) {
      NodeContext node = each.node();
      for (PackageRecord entry : node.entries().values()) {
        if (entry.inUninstallCycle() && context.packages().containsKey(entry.ref().name())) {
          running.add(entry.ref().name());
          if (entry.state() == StageState.ERRORING) {
            failing.add(entry.ref().name() + " on " + node.name());
          }
        }
      }
    }
    if (!running.isEmpty()) {
      conditions.set(
          "UninstallInProgress",
          true,
          "UninstallInProgress",
          "Uninstalling package(s) " + Texts.some(running));
    }
    if (!failing.isEmpty()) {
      conditions.set(
          "UninstallFailed",
          true,
          "UninstallPodFailing",
          "Uninstall is failing: " + Texts.some(failing) + "; see the node's events");
    }
  }

  private void malformed(Conditions conditions) {
    SortedSet<String> names = new TreeSet<>();
    for (PlannedNode each : notable) {
      NodeContext node = each.node();
      if (each.holds().has(Reason.STATE_UNREADABLE)) {
        names.add(node.name());
      }
    }
    if (!names.isEmpty()) {
      conditions.set("NodeStateMalformed", true, "ParseError", Texts.malformed(names));
    }
  }
}
