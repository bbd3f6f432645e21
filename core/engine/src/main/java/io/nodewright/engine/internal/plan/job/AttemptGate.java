package io.nodewright.engine.internal.plan.job;

import io.nodewright.engine.internal.control.AttemptLogLimit;
import io.nodewright.engine.internal.control.NodeAttempts;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.internal.shared.NodeSignals;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Keeps a node's Jobs from starting until its attempt is stored with the revision, and collects
/// the nodes that wait for that write.
public final class AttemptGate {

  private final ReconcileContext context;
  private final boolean full;
  private final Set<String> waiting = new TreeSet<>();

  public AttemptGate(ReconcileContext context) {
    this.context = context;
    this.full = AttemptLogLimit.full(context.revision().attempts());
  }

  /// Whether a Job that is otherwise ready may start. If not, the reason is reported to `waits`.
  public boolean opens(NodeContext node, NodePlanBuilder work, Consumer<Verdict> waits) {
    if (!NodeAttempts.awaitsLog(node)) {
      return true;
    }
    work.waitUntil(
        context.now().plus(context.settings().idleInterval())); // so that the plan is not cached
    // A node that is down already must not count as lost to this change, which may be its rollback.
    if (NodeSignals.unreachable(node.node())) {
      waits.accept(
          verdict(
              node,
              Reason.NODE_NOT_READY,
              "the node is unreachable",
              PackageWaitReporter.RECOVER_NODE));
      return false;
    }
    waiting.add(node.name());
    waits.accept(unstored(node));
    return false;
  }

  private Verdict unstored(NodeContext node) {
    return full
        ? verdict(node, Reason.WAITS_FOR_BATCH, AttemptLogLimit.CAUSE, "")
        : verdict(
            node, Reason.WAITS_FOR_WRITE, "recording the attempt in the ControllerRevision", "");
  }

  private static Verdict verdict(NodeContext node, Reason reason, String cause, String remedy) {
    return new Verdict(node.name(), "", reason, cause, new Since.Unknown(), remedy);
  }

  public Set<String> waiting() {
    return waiting;
  }
}
