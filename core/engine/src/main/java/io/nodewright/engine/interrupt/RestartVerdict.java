package io.nodewright.engine.interrupt;

import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobPhase;

/// The result of checking an interrupt Job's container restarts against its restart limit.
public sealed interface RestartVerdict {

  /// Leave the Job alone: it is within its limit, is not failing now, or has already ended.
  record GoesOn() implements RestartVerdict {}

  /// The Job's container is still failing at its restart limit, so the operator must fail the Job.
  record Spent(int restarts) implements RestartVerdict {}

  /// Checks an unfinished Job. The kubelet's restart count includes restarts that were not
  /// failures, so the Job is ended only while its container is failing, never while it runs.
  static RestartVerdict of(JobFacts job) {
    boolean bounded = job.restartAllowance() >= 0; // the limit was fixed when the Job was created
    boolean open =
        job.phase() instanceof JobPhase.Unfinished
            && !job.deleting()
            && !job.restartLimitExceeded(); // end each Job only once
    if (!bounded || !open) {
      return new GoesOn();
    }
    InterruptEvidence evidence = InterruptEvidence.of(job);
    return evidence.failing() && evidence.restarts() >= job.restartAllowance()
        ? new Spent(evidence.restarts())
        : new GoesOn();
  }
}
