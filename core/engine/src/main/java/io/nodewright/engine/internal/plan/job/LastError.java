package io.nodewright.engine.internal.plan.job;

import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.lifecycle.Evidence;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobPhase;
import java.util.Optional;

/// Keeps a stage's last error in memory, because another controller may delete failed pods.
public final class LastError {
  private LastError() {}

  /// Passes the error to the next reconcile.
  public static void keep(NodePlanBuilder work, JobFacts job, Evidence evidence) {
    if (evidence.restarts() > 0
        && !job.key().stage().isInterrupt()
        && !(job.phase() instanceof JobPhase.Complete)) {
      (evidence.genuineFailure() ? Optional.of(evidence.cause()) : work.recall(topic(job)))
          .ifPresent(error -> work.remember(topic(job), error));
    }
  }

  /// Empty if nothing has failed.
  public static String of(NodePlanBuilder work, JobFacts job, Evidence evidence) {
    return evidence.cause().isEmpty() && !evidence.genuineFailure() && evidence.restarts() > 0
        ? work.recall(topic(job))
            .orElse("unknown, because its pod was deleted; the step's log is on the host")
        : evidence.cause();
  }

  private static String topic(JobFacts job) {
    return "error " + job.uid();
  }
}
