package io.nodewright.engine.internal.plan.job;

import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.PackageSpec;
import java.util.Optional;

/// Decides when a suspended Job may resume. It must meet the same preconditions as a new Job,
/// because its script runs again and the node may have been uncordoned during the pause.
public final class JobResumption {

  private final NodeContext node;

  public JobResumption(NodeContext node) {
    this.node = node;
  }

  boolean mayResume(JobFacts job) {
    return conflictingJob(job).isEmpty() && !waitsForDrain(job);
  }

  /// An active Job that `job` must wait for. An interrupt never runs at the same time as another
  /// Job on its node.
  Optional<JobFacts> conflictingJob(JobFacts job) {
    boolean interrupts = job.key().stage().isInterrupt();
    return node.jobs().stream()
        .filter(JobFacts::active)
        .filter(
            other ->
                interrupts
                    || other.key().stage().isInterrupt()
                    || other.key().inspection() == Inspection.RECHECK)
        .findFirst();
  }

  /// Whether the Job needs a drained node, and the node is not drained yet.
  public boolean waitsForDrain(JobFacts job) {
    for (PackageSpec spec : node.drain().waitingPackages()) {
      if (job.packages().contains(spec.ref())) {
        return !node.drain().ready();
      }
    }
    return false;
  }
}
