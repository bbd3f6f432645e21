package io.nodewright.engine.internal.facts;

import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.gate.TaintStep;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// What `REAPPLY_ON_REBOOT` still has to reset on a node. The new boot ID is recorded last, and
/// nothing starts before that, so a crash cannot reset new work.
public final class Reboot {

  private final NodeContext node;

  Reboot(NodeContext node) {
    this.node = node;
  }

  /// Whether the node is to be reset now. A record that cannot be read waits for its repair first.
  /// One that an uninstall has begun on waits for its end: a package that lost its record would
  /// read as uninstalled, and its host would keep half of it. A deletion applies nothing again, so
  /// nothing is reset for it.
  public boolean due() {
    return unhandled() && !node.context().view().deleting() && !uninstalling();
  }

  /// Whether the reboot is through with: nothing more is to be done about it.
  public boolean handled() {
    return !unhandled() || node.context().view().deleting() || (!uninstalling() && done());
  }

  private boolean unhandled() {
    ReconcileContext context = node.context();
    return context.settings().reapplyOnReboot() && rebooted(context.view(), node.node());
  }

  private boolean uninstalling() {
    return node.facts().packages().uninstalling()
        || node.ownJobs().stream()
            .anyMatch(job -> job.unfinished() && job.key().stage().isUninstall());
  }

  /// Whether the node has another boot ID than the NodeWright handled last; a first sight is none.
  static boolean rebooted(NodeWrightView nodeWright, NodeView node) {
    String handled = handledBootId(nodeWright, node);
    return !handled.isEmpty() && !node.bootId().isEmpty() && !handled.equals(node.bootId());
  }

  /// Whether nothing is left to reset.
  private boolean done() {
    return node.unreadable().isEmpty()
        && !waitsForTaint()
        && jobs().isEmpty()
        && keys().isEmpty()
        && toForget().isEmpty();
  }

  public boolean waitsForTaint() {
    return node.taintStep() instanceof TaintStep.Apply(List<String> forWhom)
        && forWhom.contains(node.context().name());
  }

  public List<JobFacts> jobs() {
    return node.ownJobs().stream().filter(job -> !job.deleting()).toList();
  }

  /// Of an uninstall that nothing can bring to its end: the only trace of what the host still has.
  private boolean hasLeftOvers() {
    return node.entries().values().stream().anyMatch(PackageRecord::inUninstallCycle);
  }

  /// Entries that are taken out of a record that stays for what is left over.
  public List<PackageRef> toForget() {
    return hasLeftOvers()
        ? node.entries().values().stream()
            .filter(entry -> !entry.inUninstallCycle())
            .map(PackageRecord::ref)
            .toList()
        : List.of();
  }

  /// All keys of the NodeWright but its cordon and the mark of an own reboot, and its record where
  /// something in it is left over.
  public SortedSet<NodeEdit.Key> keys() {
    NodeRecord record = node.record();
    SortedSet<NodeEdit.Key> keys = new TreeSet<>();
    if (!hasLeftOvers()) {
      addIf(keys, NodeEdit.Key.STATE, record.stateText());
      addIf(keys, NodeEdit.Key.VERSION, record.versionText());
    }
    addIf(keys, NodeEdit.Key.STATUS, record.statusText());
    addIf(keys, NodeEdit.Key.STATUS_LABEL, record.statusLabel());
    addIf(keys, NodeEdit.Key.DRAIN_START, record.drainStartText());
    addIf(keys, NodeEdit.Key.DRAIN_BLOCKED, record.drainBlockedText());
    return keys;
  }

  private static void addIf(SortedSet<NodeEdit.Key> keys, NodeEdit.Key key, String stored) {
    if (!stored.equals(NodeRecord.ABSENT)) {
      keys.add(key);
    }
  }

  /// Earlier operators kept it only in the status.
  public static String handledBootId(NodeWrightView nodeWright, NodeView node) {
    String recorded = node.record(nodeWright.name()).rollout().value().bootId();
    return recorded.isEmpty()
        ? nodeWright.status().nodeBootIds().getOrDefault(node.name(), "")
        : recorded;
  }
}
