package io.nodewright.engine.internal.plan;

import io.nodewright.engine.drain.DrainStep;
import io.nodewright.engine.drain.PodView;
import io.nodewright.engine.drain.QuietStep;
import io.nodewright.engine.internal.admission.NodeAdmission;
import io.nodewright.engine.internal.facts.ContestedCordon;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.internal.plan.job.NotReadyWait;
import io.nodewright.engine.internal.plan.job.StuckPods;
import io.nodewright.engine.internal.shared.NodeCordon;
import io.nodewright.engine.interrupt.InterruptResult;
import io.nodewright.engine.lifecycle.Evidence;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.lifecycle.PullFailure;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.Refusal;
import java.time.Duration;
import java.time.Instant;

/// Finds the next time at which a decision can change without a watch event.
public final class RequeueAfter {

  private static final Duration SOON = Duration.ofSeconds(2);
  private static final Duration POLL = Duration.ofSeconds(30);

  private RequeueAfter() {}

  /// The earliest time at which the decision for the whole NodeWright can change.
  public static Instant at(Scope scope, NodePlans plans, boolean poll, boolean throttled) {
    ReconcileContext context = scope.context();
    Instant now = context.now();
    EarliestTime next = new EarliestTime(now, plans.changesAt());
    for (PlannedNode each : plans.individual()) {
      if (each.plan().actions().isPresent()) {
        next.orAt(now.plus(SOON));
      }
    }
    for (NodeView node : scope.outside()) {
      if (NodeCordon.of(node, context.name()).held()) {
        next.orAt(ContestedCordon.of(new NodeContext(context, node)).retryAt());
      }
      if (!context.snapshot().jobsOn(node.name()).isEmpty()) {
        jobs(new NodeContext(context, node), next); // a deselected node finishes its Jobs
      }
    }
    if (throttled) {
      next.orAt(now.plus(SOON));
    }
    if (poll) {
      next.orAt(now.plus(POLL));
    }
    for (Refusal refusal : context.snapshot().refusals().values()) {
      if (refusal.key().nodeWright().equals(context.name())) {
        next.orAt(refusal.retryAt());
      }
    }

    return next.at;
  }

  /// When time alone can change the node's plan; [Instant#MAX] for never.
  static Instant changesAt(NodeContext node, NodeAdmission admission) {
    EarliestTime next = new EarliestTime(node.context().now(), Instant.MAX);
    next.orAt(admission.holds().until());
    next.orAt(node.health().changesAt());
    jobs(node, next);
    drain(node, next);
    return next.at;
  }

  private static void jobs(NodeContext node, EarliestTime next) {
    for (JobFacts job : node.ownJobs()) {
      if (job.unfinished()) {
        Evidence.settlesAt(job, next.now).ifPresent(next::orAt);
        StuckPods.noPodCheckAt(job).ifPresent(next::orAt);
        NotReadyWait.dueAt(node, job).ifPresent(next::orAt);
        PullFailure.of(job).map(PullFailure::reportAt).ifPresent(next::orAt);
      }
      if (job.key().stage().isInterrupt()
          && job.phase() instanceof JobPhase.Failing(Instant since)) {
        next.orAt(since.plus(InterruptResult.NEVER_BACK));
      }
    }
  }

  private static void drain(NodeContext node, EarliestTime next) {
    if (node.drain().needed()
        && node.drain().step() instanceof QuietStep.Delayed(_, Instant until)) {
      next.orAt(until);
    }
    if (!node.drain().needed() || !(node.drain().step() instanceof QuietStep.Drains(var drain))) {
      return;
    }
    Duration timeout = node.context().view().spec().drain().timeout();
    if (timeout.isPositive()) {
      drain.began().ifPresent(began -> next.orAt(began.plus(timeout)));
    }
    next.orAt(node.drain().operatorWaitEnds());
    node.drain().terminating().forEach(pod -> next.orAt(pod.termination().stuckAt()));
    node.drain().pods().stream()
        .filter(PodView::terminating)
        .forEach(pod -> next.orAt(pod.termination().due()));
    if (drain instanceof DrainStep.TimedOut timedOut) {
      node.drain().rechecks(timedOut).values().forEach(next::orAt);
    }
    if (drain instanceof DrainStep.Pauses pauses) {
      next.orAt(pauses.until());
    }
  }

  private static final class EarliestTime {
    private final Instant now;
    private Instant at;

    private EarliestTime(Instant now, Instant latest) {
      this.now = now;
      this.at = latest;
    }

    private void orAt(Instant time) {
      if (time.isAfter(now) && time.isBefore(at)) {
        at = time;
      }
    }
  }
}
