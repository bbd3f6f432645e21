package io.nodewright.engine.internal.plan.interrupt;

import io.nodewright.engine.action.InterruptJob;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.plan.job.PackageWaitReporter;
import io.nodewright.engine.internal.plan.work.BlockingJob;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// An earlier interrupt Job whose result could be mistaken for that of the next interrupt. It is
/// deleted before any package record changes.
///
/// @param failed whether it failed permanently, in which case the user has to delete it
record EarlierInterrupt(JobFacts job, boolean failed) {

  /// Finds an earlier Job for the same stage that conflicts with `next`: one that might have the
  /// same name, is unfinished, or succeeded for one of the same packages.
  static Optional<EarlierInterrupt> before(
      InterruptJob next, NodeContext node, Map<PackageRef, PackageRecord> entries) {
    return node.ownJobs().stream()
        .filter(job -> job.key().stage() == next.key().stage())
        .filter(job -> sameName(job, next) || job.unfinished() || ranBefore(job, next))
        .findFirst()
        .map(job -> new EarlierInterrupt(job, failed(job, entries)));
  }

  /// Whether the Jobs may have the same name: their interrupt types match, or `job`'s is unknown.
  private static boolean sameName(JobFacts job, InterruptJob next) {
    return switch (job.run().interrupt()) {
      case Interrupt.Of(var type, var _) -> type == next.interrupt().type();
      case Interrupt.None _ -> true;
    };
  }

  /// Whether the Job succeeded for one of the packages that `next` covers.
  private static boolean ranBefore(JobFacts job, InterruptJob next) {
    return job.phase() instanceof JobPhase.Complete
        && job.processed()
        && next.covers().stream().anyMatch(job.covers()::contains);
  }

  private static boolean failed(JobFacts job, Map<PackageRef, PackageRecord> entries) {

    return job.phase() instanceof JobPhase.Failed
        && !job.deleting()
        && job.recordsIn(entries).stream().anyMatch(entry -> entry.state() == StageState.ERRORING);
  }

  /// Whether the Job can be deleted now: its result is recorded and is not a permanent failure.
  boolean deletable() {
    return !failed && !job.unfinished() && job.processed() && !job.deleting();
  }

  Verdict waitReason() {
    BlockingJob blocking = new BlockingJob(job);
    return failed
        ? blocking.verdict(
            "",
            Reason.WAITS_FOR_INTERRUPT,
            "waiting until the failed interrupt of %s is cleared"
                .formatted(PackageWaitReporter.shown(List.copyOf(job.packages()))),
            "delete Job " + job.name() + " once its cause is fixed")
        : blocking.waitReason(
            "", Reason.WAITS_FOR_JOB_TO_GO, "waiting until %s of an earlier interrupt is gone");
  }
}
