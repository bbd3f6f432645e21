package io.nodewright.engine.internal.plan.inspection;

import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.PendingInspection;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.lifecycle.Stage;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Takes the second `needs-interrupt` answer from the `config` Job. If that Job has none that is
/// still good, the inspection runs in a Job of its own.
final class ConfigAnswer {

  /// The host may have changed since an older answer, as during a pause or an operator outage.
  private static final Duration MAX_AGE = Duration.ofMinutes(1);

  private ConfigAnswer() {}

  /// Stores the answer, or waits for the pod's status, which comes from another watch.
  ///
  /// @return false if the inspection needs its own Job
  static boolean take(PendingInspection inspection, NodePlanBuilder work) {
    if (inspection.kind() != Inspection.STILL_NEEDS_INTERRUPT
        || !inspection.spec().inspection().steps().configAnswers()) {
      return false;
    }
    for (JobFacts job : inspection.node().ownJobs()) {
      if (job.phase() instanceof JobPhase.Complete(Instant ended)
          && work.relevant(job)
          && configured(inspection, job)
          && current(inspection, ended)) {
        if (job.attempts().stream().anyMatch(ConfigAnswer::seemsToRun)) {
          work.waitUntil(ended.plus(MAX_AGE));
          return true;
        }
        Optional<InspectionJobResult> answer = InspectionJobResult.ofConfig(inspection, job);
        answer.ifPresent(found -> InspectionRecorder.record(inspection, found, work));
        return answer.isPresent();
      }
    }
    return false;
  }

  private static boolean configured(PendingInspection inspection, JobFacts job) {
    ReconcileContext context = inspection.node().context();
    return job.key().stage() == Stage.CONFIG
        && job.key().ref().equals(inspection.spec().ref())
        && job.ownerUid().equals(context.view().uid())
        && job.template().matches(context.template(job, inspection.spec()));
  }

  /// Whether it is recent, and nothing has examined or changed the host since.
  private static boolean current(PendingInspection inspection, Instant ended) {
    NodeContext node = inspection.node();
    return node.context().now().isBefore(ended.plus(MAX_AGE))
        && node.inspections(inspection.spec()).latest(Inspection.RECHECK).at().isBefore(ended)
        && node.jobs().stream()
            .noneMatch(job -> job.key().stage().isInterrupt() && !job.created().isBefore(ended));
  }

  private static boolean seemsToRun(Attempt pod) {
    return pod.phase() == Attempt.Phase.PENDING || pod.phase() == Attempt.Phase.RUNNING;
  }
}
