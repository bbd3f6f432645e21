package io.nodewright.engine.interrupt;

import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.lifecycle.JobResult;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PendingWork;
import io.nodewright.engine.lifecycle.StageState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// Computes the changes that an interrupt Job makes to a node's package records. It never creates a
/// record, and applying a result twice changes nothing.
public final class InterruptResult {

  /// A Job that stays in [JobPhase.Failing] this long counts as failed. If its node never comes
  /// back, the pod cannot terminate, so the Job would never finish.
  public static final Duration NEVER_BACK = Duration.ofMinutes(2);

  private InterruptResult() {}

  /// The changes for the Job's current state.
  ///
  /// @param job a Job of the stage `interrupt` or `uninstall-interrupt`
  public static JobResult of(JobFacts job, Map<PackageRef, PackageRecord> entries, Instant now) {
    return switch (job.phase()) {
      case JobPhase.Complete _ -> completed(job, entries);
      case JobPhase.Failed failed -> failed(job, entries, failed.reason());
      case JobPhase.Failing(Instant since) ->
          since.plus(NEVER_BACK).isAfter(now)
              ? attempts(job, entries)
              : erroring(job.recordsIn(entries), InterruptEvidence.of(job).restarts(), true);
      case JobPhase.Unfinished _ -> attempts(job, entries);
      case JobPhase.Lost _ -> new JobResult(new TreeMap<>(), new TreeSet<>(), false);
    };
  }

  /// Whether the Job has been failing for [#NEVER_BACK] without finishing, and so counts as
  /// permanently failed.
  public static boolean neverBack(JobFacts job, Instant now) {
    return job.phase() instanceof JobPhase.Failing(Instant since)
        && !since.plus(NEVER_BACK).isAfter(now);
  }

  private static JobResult completed(JobFacts job, Map<PackageRef, PackageRecord> entries) {
    SortedMap<PackageRef, PackageRecord> put = new TreeMap<>();
    job.recordsIn(entries)
        .forEach(entry -> put.put(entry.ref(), completed(entry, job.failedAttempts())));
    return new JobResult(put, new TreeSet<>(), false);
  }

  /// Extends a recorded permanent failure to the packages that share the Job. Earlier versions of
  /// the operator recorded it only for the package in the Job's key.
  public static JobResult ofRecordedFailure(JobFacts job, Map<PackageRef, PackageRecord> entries) {
    PackageRecord first = entries.get(job.key().ref());
    if (!(job.phase() instanceof JobPhase.Failed)
        || first == null
        || !first.at(job.key().stage(), StageState.ERRORING)) {
      return JobResult.NOTHING;
    }
    return erroring(
        job.recordsIn(entries).stream()
            .filter(entry -> entry.state() == job.key().initialState(entry.ref()))
            .toList(),
        first.restarts(),
        false);
  }

  /// The changes for a Job whose pod cannot start.
  public static JobResult ofStuckPod(JobFacts job, Map<PackageRef, PackageRecord> entries) {
    return erroring(job.recordsIn(entries), 0, false);
  }

  /// The record with its stage complete and no interrupt pending.
  public static PackageRecord completed(PackageRecord entry, int restarts) {
    return entry
        .with(StageState.COMPLETE, restarts)
        .withInterruptPending(false)
        .withPending(PendingWork.NONE);
  }

  /// A Job that exceeded its deadline or restart limit always fails the stage. Any other failed Job
  /// does so only if a container failure was observed or recorded.
  private static JobResult failed(
      JobFacts job, Map<PackageRef, PackageRecord> entries, String reason) {
    InterruptEvidence evidence = InterruptEvidence.of(job);
    boolean certain =
        reason.equals("DeadlineExceeded") || job.restartLimitExceeded() || evidence.failing();
    boolean recorded =
        job.recordsIn(entries).stream().anyMatch(entry -> entry.state() == StageState.ERRORING);
    return certain || recorded
        ? erroring(job.recordsIn(entries), evidence.restarts(), true)
        : JobResult.NOTHING;
  }

  private static JobResult attempts(JobFacts job, Map<PackageRef, PackageRecord> entries) {
    InterruptEvidence evidence = InterruptEvidence.of(job);
    return evidence.failing()
        ? erroring(job.recordsIn(entries), evidence.restarts(), false)
        : JobResult.NOTHING;
  }

  private static JobResult erroring(
      List<PackageRecord> records, int restarts, boolean permanently) {
    // The pod, and its restart count, are gone once the Job has failed.
    int highest = records.stream().mapToInt(PackageRecord::restarts).reduce(restarts, Math::max);
    SortedMap<PackageRef, PackageRecord> put = new TreeMap<>();
    for (PackageRecord entry : records) {
      PackageRecord failed = entry.with(StageState.ERRORING, highest);
      if (!failed.equals(entry)) {
        put.put(failed.ref(), failed);
      }
    }
    return new JobResult(put, new TreeSet<>(), permanently && !records.isEmpty());
  }
}
