package io.nodewright.engine.internal.plan.node;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.EventType;
import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.plan.work.NodeWork;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.ResourceId;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.snapshot.NodeRecord;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Resets a rebooted node: deletes its Jobs, then its records.
public final class RebootReset {

  private RebootReset() {}

  /// Deletes all of the node's Jobs first, including completed ones whose result is not recorded.
  public static void run(NodeContext node, NodeWork work) {
    TaintWork.rebooted(node, work);
    if (node.reboot().waitsForTaint()) {
      return; // keep the records and Jobs until the taint is in place
    }
    node.reboot()
        .jobs()
        .forEach(job -> work.first(new Action.DeleteJob(job, "its node was rebooted")));
    SortedSet<NodeEdit.Key> keys = node.reboot().keys();
    List<PackageRef> refs = node.reboot().recordsToRemove();
    if (keys.isEmpty() && refs.isEmpty()) {
      return;
    }
    if (keys.contains(NodeEdit.Key.STATE)) {
      work.clearRecords();
    }
    refs.forEach(work::remove);
    work.edit(new NodeEdit.Remove(keys));
    work.put(work.rollout().withOrderKept(true));
    String booted = bootedWith(node);
    if (!booted.isEmpty()) {
      work.edit(new NodeEdit.PutRebooted(booted));
    } else {
      forgetReboot(node, work);
    }
    String note = "[" + node.context().name() + "] boot ID changed, state reset";
    work.emit(EventType.REBOOT_RESET, note);
  }

  /// Removes the annotation `rebooted_<nw>`, so that a later rerun does not skip its reboot.
  public static void forgetReboot(NodeContext node, NodeWork work) {
    if (!node.record().rebootedText().equals(NodeRecord.ABSENT)) {
      work.edit(new NodeEdit.Remove(new TreeSet<>(List.of(NodeEdit.Key.REBOOTED))));
    }
  }

  /// Whether the host has already booted with this version and config. Another reboot would reset
  /// the node again, in an endless loop.
  public static boolean alreadyRebooted(NodeContext node, PackageRecord entry) {
    ReconcileContext context = node.context();
    // Older operators stored the resource ID that all of a generation's interrupts shared.
    String byGeneration =
        ResourceId.ofPackage(
            context.name(), context.view().uid(), context.view().generation(), entry.ref());
    return !entry.inUninstallCycle()
        && marks(node).anyMatch(mark -> mark.equals(mark(entry)) || mark.equals(byGeneration));
  }

  /// The packages that were configured before this boot, or are being reapplied after an earlier
  /// one.
  private static String bootedWith(NodeContext node) {
    Stream<PackageRecord> current =
        node.entries().values().stream()
            .filter(entry -> configured(entry) || alreadyRebooted(node, entry));
    Stream<PackageRecord> cleared =
        node.cleared().values().stream().filter(entry -> alreadyRebooted(node, entry));
    return Stream.concat(current, cleared)
        .map(RebootReset::mark)
        .sorted()
        .collect(Collectors.joining(","));
  }

  private static boolean configured(PackageRecord entry) {
    return entry.stage().after(Stage.CONFIG)
        || (entry.at(Stage.CONFIG, StageState.COMPLETE)
            && !entry.interruptPending()
            && entry.pending().changedKeys().isEmpty());
  }

  private static String mark(PackageRecord entry) {
    return entry.ref().key() + "@" + entry.configDigest().split(",", -1)[0];
  }

  private static Stream<String> marks(NodeContext node) {
    return Stream.of(node.record().rebootedText().split(",", -1));
  }
}
