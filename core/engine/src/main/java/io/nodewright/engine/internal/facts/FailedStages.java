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

  /// The permanently failed Job of the record's stage; empty if there is none, or its result is not
  /// recorded yet.
  public static Optional<JobFacts> failedJob(NodeContext node, PackageRecord entry) {
    for (JobFacts job : node.ownJobs()) {
      if (job.processed() && failed(node, job, entry)) {
        return Optional.of(job);
      }
    }
    return Optional.empty();
  }

  /// Whether the record's stage has failed permanently. Unlike [#failedJob], this also counts a
  /// failed Job that is not yet marked as processed.
  public static boolean hasFailed(NodeContext node, PackageRecord entry) {
    for (JobFacts job : node.ownJobs()) {
      if (failed(node, job, entry)) {
        return true;
      }
    }
    return false;
  }

  /// Whether some package has failed permanently on the node. A package does not count if it is
  /// about to be uninstalled, or to run again because its config or Job is outdated.
  ///
  /// @param entries the node's package records, before or after this reconcile's patch
  public static boolean anyFailed(NodeContext node, Map<PackageRef, PackageRecord> entries) {
    if (node.ownJobs().isEmpty()) {
      return false; // a permanent failure always has a failed Job
    }
    for (PackageSpec spec : node.packages().values()) {
      PackageRecord entry = entries.get(spec.ref());
      if (entry != null && counts(node, spec, entry)) {
        return true;
      }
    }
    return false;
  }

  /// Whether this package makes [#anyFailed] true.
  static boolean counts(NodeContext node, PackageSpec spec, PackageRecord entry) {
    return failedJobKept(node, entry)
        && !entry.configOutdated(spec)
        && (!node.context().uninstalls(spec) || entry.inUninstallCycle());
  }

  /// Whether the stage has a failed Job that will be kept. Deleting the Job would retry the stage.
  private static boolean failedJobKept(NodeContext node, PackageRecord entry) {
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
