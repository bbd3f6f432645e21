package io.nodewright.engine.internal.plan.job;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.internal.shared.Activity;
import io.nodewright.engine.lifecycle.JobFacts;

/// Suspends a node's unfinished Jobs while the NodeWright is paused, and resumes them afterwards.
public final class JobSuspender {

  private JobSuspender() {}

  /// Suspends or resumes each Job. A Job that a user suspended is resumed too. A Job that no longer
  /// matches the spec is not resumed, because it is about to be deleted.
  public static void run(NodeContext node, NodePlanBuilder work) {
    for (JobFacts job : node.ownJobs()) {
      if (!job.unfinished() || !work.relevant(job)) {
        continue;
      }
      if (!node.allows(Activity.RUN) && !job.suspended()) {
        work.first(new Action.SuspendJob(job, true));
      } else if (node.allows(Activity.RESUME)
          && job.suspended()
          && node.keeps(job)
          && new JobResumption(node).mayResume(job)) {
        work.metadata();
        work.then(new Action.SuspendJob(job, false));
      }
    }
  }
}
