package io.nodewright.engine.internal.plan;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/// Resets a rebooted node: deletes its Jobs, then its record.
final class RebootReset {
  private RebootReset() {}

  /// Resets the node: Jobs first, also those that are complete and not recorded.
  static void run(NodeContext node, NodeWork work) {
    TaintWork.rebooted(node, work);
    if (node.reboot().waitsForTaint()) {
      return; // it keeps its record and its Jobs until the taint is there
    }
    node.reboot()
        .jobs()
        .forEach(job -> work.first(new Action.DeleteJob(job, "its node was rebooted")));
    SortedSet<NodeEdit.Key> keys = node.reboot().keys();
    List<PackageRef> refs = node.reboot().toForget();
    if (!keys.isEmpty() || !refs.isEmpty()) {
      refs.forEach(work::remove);
      work.forget(keys);
      ownReboot(node).ifPresent(id -> work.edit(new NodeEdit.PutRebooted(id)));
      String note = "[" + node.context().name() + "] boot ID changed, state reset";
      work.then(node.event(false, "Reboot", "Reset", note));
      work.then(node.eventOnNodeWright(false, "Reboot", "Reset", note));
    }
  }

  /// The resource id of an own reboot interrupt that the record has unfinished: it has just been
  /// done, whatever the host remembers of it.
  private static Optional<String> ownReboot(NodeContext node) {
    return node.ownJobs().stream()
        .filter(job -> job.run().reboots())
        .filter(
            job -> {
              PackageRecord host = node.entries().get(job.key().ref());
              return host != null && host.openAt(job.key().stage());
            })
        .map(job -> job.run().resourceId())
        .filter(id -> !id.isEmpty() && !id.equals(node.record().rebootedText()))
        .findFirst();
  }
}
