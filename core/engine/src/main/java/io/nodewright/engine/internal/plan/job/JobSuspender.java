package io.nodewright.engine.internal.plan.job;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.internal.shared.Activity;
import io.nodewright.engine.internal.shared.JobSuspension;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Suspends a node's unfinished Jobs while the NodeWright is paused, and resumes them afterwards.
/// It backs off from a batch queue that suspends them again.
public final class JobSuspender {

  private static final Duration RESUME_HOLDS_AFTER = Duration.ofSeconds(20);

  private JobSuspender() {}

  /// Suspends or resumes each Job. A Job that a user suspended is resumed too. A Job that no longer
  /// matches the spec is not resumed, because it is about to be deleted.
  public static void run(NodeContext node, NodePlanBuilder work) {
    for (JobFacts job : node.ownJobs()) {
      if (!job.unfinished() || !work.relevant(job)) {
        continue;
      }
      if (!node.allows(Activity.RUN)) {
        suspend(work, job);
      } else if (node.allows(Activity.RESUME)
          && job.suspended()
          && node.keeps(job)
          && new JobResumption(node).mayResume(job)) {
        resume(work, job, node.context().now());
      }
    }
  }

  private static void suspend(NodePlanBuilder work, JobFacts job) {
    if (!job.suspended()) {
      work.first(new Action.SuspendJob(job, true));
    }
    if (JobSuspension.of(job.notes()).isPresent()) {
      work.then(new Action.NoteOnJob(job, JobSuspension.removeFrom(job.notes())));
    }
  }

  private static void resume(NodePlanBuilder work, JobFacts job, Instant now) {
    JobSuspension before = JobSuspension.of(job.notes()).orElse(new JobSuspension(0, now, now, ""));
    if (now.isBefore(before.retryAt())) {
      work.waitUntil(before.retryAt());
      if (before.manager().isEmpty()) {
        work.then(
            new Action.NoteOnJob(
                job, before.withManager(JobSuspension.LOOK_UP).addTo(job.notes())));
      }
      return;
    }
    work.metadata();
    work.then(new Action.SuspendJob(job, false));
    work.then(new Action.NoteOnJob(job, before.resumedAt(now).addTo(job.notes())));
  }

  /// The wait of a Job that someone else keeps suspending. It outlasts the moments between a resume
  /// and the next suspension.
  static Optional<Verdict> waitReason(NodeContext node, NodePlanBuilder work, JobFacts job) {
    JobSuspension known =
        JobSuspension.of(job.notes()).filter(JobSuspension::backsOff).orElse(null);
    if (known == null || known.manager().isEmpty() || !node.allows(Activity.RESUME)) {
      return Optional.empty();
    }
    if (!job.suspended()) {
      Instant lasts = known.last().plus(RESUME_HOLDS_AFTER);
      if (!node.context().now().isBefore(lasts)) {
        return Optional.empty();
      }
      work.waitUntil(lasts);
    }
    return Optional.of(
        new Verdict(
            node.name(),
            "",
            Reason.JOB_SUSPENDED,
            "Job %s keeps being suspended by %s, so it is resumed less often"
                .formatted(job.name(), known.manager()),
            new Since.At(known.since()),
            "exclude the operator's namespace from that controller; for Kueue, use managedJobsNamespaceSelector"));
  }
}
