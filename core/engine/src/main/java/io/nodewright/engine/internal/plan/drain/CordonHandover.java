package io.nodewright.engine.internal.plan.drain;

import io.nodewright.engine.drain.CordonRelease;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.internal.shared.Activity;
import io.nodewright.engine.ordering.Sequencing;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.HeldNodes;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;

/// Keeps a finished node cordoned for a few seconds if the next NodeWright needs a drain, so that
/// the node takes no pods only to evict them. That NodeWright still passes all its own checks.
final class CordonHandover {
  private static final Duration TO_JOIN_BATCH = Duration.ofSeconds(10);
  private static final Duration TO_JOIN_CORDON = Duration.ofSeconds(30);

  private CordonHandover() {}

  /// Whether a node that is due for release waits.
  static boolean waits(NodeContext node, NodePlanBuilder work) {
    NodeView view = node.node();
    if (!node.cordon().inEffect()
        || node.context().view().deleting()
        || !(CordonRelease.of(view.cordon(node.context().name()))
            instanceof CordonRelease.Uncordon)) {
      return false;
    }
    NodeContext next = next(node).filter(each -> mayStart(node, each)).orElse(null);
    if (next == null) {
      return false;
    }
    Instant now = node.context().now();
    Instant since =
        work.cordon().offered().equals(Instant.EPOCH)
            ? now.truncatedTo(ChronoUnit.SECONDS)
            : work.cordon().offered();
    Instant until = since.plus(next.member() ? TO_JOIN_CORDON : TO_JOIN_BATCH);
    if (!now.isBefore(until)) {
      return false;
    }
    work.put(work.cordon().withOffered(since));
    work.waitUntil(until);
    work.report(
        "",
        Reason.CORDON_HANDOVER,
        "done; keeping the cordon for NodeWright %s, which needs a drain next"
            .formatted(next.context().name()),
        new Since.At(since),
        "");
    return true;
  }

  /// The first later NodeWright that has work on the node.
  private static Optional<NodeContext> next(NodeContext node) {
    ReconcileContext context = node.context();
    return context.snapshot().nodeWrights().values().stream()
        .filter(other -> context.view().precedes(other) && !other.disabled())
        .filter(other -> other.spec().nodeSelector().matches(node.node().labels()))
        .sorted(Comparator.comparing(NodeWrightView::place))
        .map(other -> new NodeContext(context.of(other), node.node()))
        .filter(other -> !other.stagesEnded())
        .findFirst();
  }

  /// Rules out the waits that are known to be in vain. The deadline covers the others.
  private static boolean mayStart(NodeContext node, NodeContext next) {
    NodeWrightView own = node.context().view();
    NodeWrightView other = next.context().view();
    boolean barrier =
        own.spec().sequencing() == Sequencing.ALL
            && own.spec().priority() < other.spec().priority()
            && !own.status().nodeStatus().values().stream()
                .allMatch(status -> status == Status.COMPLETE || status == Status.IN_PROGRESS);
    return !barrier
        && next.allows(Activity.START)
        && next.drain().needed()
        && HeldNodes.of(other.status()).waits().stream().noneMatch(CordonHandover::lasts);
  }

  /// A budget is left out, because this very node may be what fills it.
  private static boolean lasts(Verdict wait) {
    return wait.reason() == Reason.APPROVAL
        || wait.reason() == Reason.ROLLOUT_STOPPED
        || wait.reason() == Reason.MAINTENANCE_WINDOW;
  }
}
