package io.nodewright.engine.internal.facts;

import io.nodewright.engine.interrupt.InterruptResult;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.StageState;
import java.util.List;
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

    for (JobFacts job : node.ownJobs()) {
      if (counts(node, job, entries)) {
        return true;
      }
    }
    return false;
  }

  /// Whether this Job makes [#anyFailed] true. A remedy for any of its packages ends the failure.
  public static boolean counts(
      NodeContext node, JobFacts job, Map<PackageRef, PackageRecord> entries) {
    if (!ended(node, job)) {
      return false;
    }
    List<PackageRecord> records = job.recordsIn(entries);
    return records.stream().anyMatch(entry -> entry.state() == StageState.ERRORING)
        && records.stream().allMatch(entry -> staysAtItsStage(node, entry))
        && node.keeps(job);
  }

  private static boolean staysAtItsStage(NodeContext node, PackageRecord entry) {
    PackageSpec spec = node.packages().get(entry.ref().name());
    return spec != null
        && spec.ref().equals(entry.ref())
        && !entry.configOutdated(spec)
        && (!node.context().uninstalls(spec) || entry.inUninstallCycle());
  }

  private static boolean failed(NodeContext node, JobFacts job, PackageRecord entry) {
    return entry.state() == StageState.ERRORING && job.runs(entry) && ended(node, job);
  }

  private static boolean ended(NodeContext node, JobFacts job) {
    return (job.phase() instanceof JobPhase.Failed && !job.deleting())
        || InterruptResult.neverBack(job, node.context().now());
  }
}
