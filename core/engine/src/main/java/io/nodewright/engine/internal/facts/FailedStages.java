package io.nodewright.engine.internal.facts;

import io.nodewright.engine.interrupt.InterruptResult;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.StageState;
import java.util.Map;
import java.util.Optional;

/// Stages that failed permanently: the record says `erroring` and the failed Job still exists.
/// Deleting the Job retries the stage.
public final class FailedStages {

  private FailedStages() {}

  /// The Job that stands as the mark that the entry's stage failed permanently; empty until that
  /// Job is processed.
  public static Optional<JobFacts> mark(NodeContext node, PackageRecord entry) {
    for (JobFacts job : node.ownJobs()) {
      if (job.processed() && failed(node, job, entry)) {
        return Optional.of(job);
      }
    }
    return Optional.empty();
  }

  /// Whether the stage of that record failed permanently: its Job is `Failed`, and processed or
  /// about to be in this very reconcile because the record says `erroring`.
  public static boolean include(NodeContext node, PackageRecord entry) {
    for (JobFacts job : node.ownJobs()) {
      if (failed(node, job, entry)) {
        return true;
      }
    }
    return false;
  }

  /// Whether the node is timed out by them: some active package is, and is not about to leave that
  /// by its uninstall, or because its config or Job is outdated and the stage begins again.
  ///
  /// @param entries the node's record as stored, or as it will be
  public static boolean timeOut(NodeContext node, Map<PackageRef, PackageRecord> entries) {
    if (node.ownJobs().isEmpty()) {
      return false; // a failed Job is what tells
    }
    ReconcileContext context = node.context();
    for (PackageSpec spec : node.packages().values()) {
      PackageRecord entry = entries.get(spec.ref());
      if (entry != null
          && stay(node, entry)
          && !entry.configOutdated(spec)
          && (!context.uninstalls(spec) || entry.inUninstallCycle())) {
        return true;
      }
    }
    return false;
  }

  /// Whether the Job that failed stays: otherwise the stage begins again.
  private static boolean stay(NodeContext node, PackageRecord entry) {
    for (JobFacts job : node.ownJobs()) {
      if (failed(node, job, entry) && node.keeps(job)) {
        return true;
      }
    }
    return false;
  }

  private static boolean failed(NodeContext node, JobFacts job, PackageRecord entry) {
    return entry.state() == StageState.ERRORING
        && job.key().stage() == entry.stage()
        && job.key().ref().equals(entry.ref())
        && ((job.phase() instanceof JobPhase.Failed && !job.deleting())
            || InterruptResult.neverBack(job, node.context().now()));
  }
}
