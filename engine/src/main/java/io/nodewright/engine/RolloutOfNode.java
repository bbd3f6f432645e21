package io.nodewright.engine;

import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.rollout.Disruption;
import io.nodewright.engine.rollout.RolloutNode;
import io.nodewright.engine.rollout.RolloutNode.Outcome;
import io.nodewright.engine.rollout.RolloutNode.Work;
import io.nodewright.engine.snapshot.NodeView;
import java.util.List;

/// What a node is to the batches: how it ended, whether it may run, what works there (05 §1, §3.4).
final class RolloutOfNode {

  private RolloutOfNode() {}

  /// The node as batches look at it.
  static RolloutNode of(NodeCase node) {
    return new RolloutNode(
        node.node().labels(),
        outcome(node),
        !blocked(node) && eligible(node),
        work(node),
        disruption(node));
  }

  /// What counts against the budget. The ignore label is how users give up a node's slot.
  private static Disruption disruption(NodeCase node) {
    return node.ignored() ? Disruption.NONE : new Disruption(cordon(node), work(node) == Work.JOB);
  }

  private static Disruption.Cordon cordon(NodeCase node) {
    if (node.record().cordons()) {
      return Disruption.Cordon.HELD;
    }
    if (!node.member() || !node.quiet().needed()) {
      return Disruption.Cordon.NONE;
    }
    return node.busy() ? Disruption.Cordon.PENDING : Disruption.Cordon.WANTED;
  }

  /// Nodes that left the selector and still have the subject's cordon or an unfinished Job.
  static List<String> departed(Subject subject, List<NodeView> outside) {
    return outside.stream()
        .filter(view -> !view.ignored() && view.record(subject.name()).touched())
        .map(view -> new NodeCase(subject, view))
        .filter(node -> node.record().cordons() || work(node) == Work.JOB)
        .map(NodeCase::name)
        .toList();
  }

  private static boolean blocked(NodeCase node) {
    return node.ignored() || !node.untolerated().isEmpty() || node.nameTaken().isPresent();
  }

  private static Outcome outcome(NodeCase node) {
    if (node.complete() || throughWithDeletion(node)) {
      return Outcome.COMPLETE;
    }

    boolean failed = FailedStages.timeOut(node, node.entries()) || node.quiet().timedOut();
    // What failed on a node that starts over after a reboot is forgotten: it needs its place.
    if (failed && !node.reboot().due() && !node.ignored()) {
      return Outcome.ERRORING;
    }
    return blocked(node) ? Outcome.BLOCKED : Outcome.NONE;
  }

  /// In a deletion a node on which nothing runs and nothing is to be uninstalled is through,
  /// whatever else stands there half done: its place is free. A list that is under way there may be
  /// about to create a Job.
  private static boolean throughWithDeletion(NodeCase node) {
    return node.subject().view().deleting()
        && !node.uninstallWork()
        && !node.unfinishedJob()
        && !node.busy();
  }

  /// Whether the node is free again, though the deletion may go on elsewhere for long.
  static boolean leftAlone(NodeCase node) {
    return throughWithDeletion(node) && !node.subject().standsStill();
  }

  private static boolean eligible(NodeCase node) {
    return node.unreadable().isEmpty() && node.order().isEmpty() && !node.subject().standsStill();
  }

  private static Work work(NodeCase node) {
    if (!node.unfinishedJob()) {
      return Work.NONE;
    }
    for (JobFacts job : node.ownJobs()) {
      if (job.unfinished() && !(job.phase() instanceof JobPhase.Lost)) {
        return Work.JOB;
      }
    }
    return Work.STRAY_POD;
  }
}
