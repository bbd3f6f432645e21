package io.nodewright.engine.lifecycle;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The observed state of one of the operator's Jobs.
///
/// @param key read from the Job's labels and package annotation
/// @param ownerUid the UID of its NodeWright, which may be a deleted one with the same name
/// @param activeSince when it was started or last resumed; [Instant#EPOCH] until the Job controller
///   reports that
/// @param processed whether it is marked as having had its result recorded on the node
/// @param hasTtl whether `ttlSecondsAfterFinished` is set
/// @param template the fields that are compared with the spec
/// @param covers the packages whose interrupt it performs; empty for a stage Job
/// @param restartAllowance an interrupt Job's restart limit, fixed at its creation; negative for no
///   limit
/// @param notes the problems that have already been reported in events
/// @param run [InterruptRun#NONE] for a stage Job
/// @param attempts its observed pods, oldest first
@RecordBuilder
@RecordBuilder.Options(enableWither = false, interpretNotNulls = true, defaultNotNull = true)
public record JobFacts(
    JobKey key,
    String name,
    String uid,
    String ownerUid,
    Instant created,
    Instant activeSince,
    JobPhase phase,
    boolean processed,
    boolean suspended,
    boolean deleting,
    boolean hasTtl,
    int failedAttempts,
    JobTemplate template,
    SortedSet<PackageRef> covers,
    int restartAllowance,
    boolean restartLimitExceeded,
    SortedSet<String> notes,
    InterruptRun run,
    List<Attempt> attempts) {

  public JobFacts {
    covers =
        covers.isEmpty()
            ? Collections.emptySortedSet()
            : Collections.unmodifiableSortedSet(new TreeSet<>(covers));
    notes =
        notes.isEmpty()
            ? Collections.emptySortedSet()
            : Collections.unmodifiableSortedSet(new TreeSet<>(notes));
    attempts = List.copyOf(attempts);
  }

  /// A builder for an unfinished Job that was created and started at `created`, and has no pod yet.
  public static JobFactsBuilder builder(JobKey key, String name, String uid, Instant created) {
    return JobFactsBuilder.builder()
        .key(key)
        .name(name)
        .uid(uid)
        .ownerUid("")
        .created(created)
        .activeSince(created)
        .phase(new JobPhase.Unfinished())
        .template(JobTemplate.UNKNOWN)
        .covers(Collections.emptySortedSet())
        .restartAllowance(-1)
        .notes(Collections.emptySortedSet())
        .run(InterruptRun.NONE)
        .attempts(List.of());
  }

  /// A placeholder for a deleted Job whose pod may still be running. The placeholder takes the
  /// pod's name, and has `deleting` set.
  public static JobFacts lost(JobKey key, String uid, Attempt pod) {
    return builder(key, pod.pod(), uid, pod.created())
        .activeSince(Instant.EPOCH)
        .phase(new JobPhase.Lost())
        .deleting(true)
        .covers(
            key.stage().isInterrupt()
                ? new TreeSet<>(List.of(key.ref()))
                : Collections.emptySortedSet())
        .attempts(List.of(pod))
        .build();
  }

  /// The packages that the Job runs for. A shared interrupt belongs to all of them equally; the one
  /// in [#key] only supplies the pod's settings.
  public Collection<PackageRef> packages() {
    return covers.isEmpty() ? List.of(key.ref()) : covers;
  }

  /// Whether the Job runs this record's stage for its package, and that stage is not complete.
  public boolean runs(PackageRecord record) {
    return record.stage() == key.stage()
        && record.state() != StageState.COMPLETE
        && (record.ref().equals(key.ref()) || covers.contains(record.ref()));
  }

  /// The records that the Job [#runs], and that its result therefore changes.
  public List<PackageRecord> recordsIn(Map<PackageRef, PackageRecord> entries) {
    return packages().stream()
        .flatMap(ref -> Stream.ofNullable(entries.get(ref)))
        .filter(this::runs)
        .toList();
  }

  /// Whether the Job may still start a pod, or have one running.
  public boolean unfinished() {
    return phase.unfinished();
  }

  /// Whether the Job is unfinished and not suspended, so that it may be changing its node.
  public boolean active() {
    return unfinished() && !suspended;
  }

  /// Whether the Job has finished and its result is not recorded yet.
  public boolean awaitsProcessing() {
    return !unfinished() && !processed;
  }

  public JobFacts withAttempts(List<Attempt> seen) {
    JobFacts job = toBuilder().attempts(seen).build();
    return job.heldOpenBySidecar() && !(phase instanceof JobPhase.Complete)
        ? job.toBuilder().phase(new JobPhase.Complete(job.lastExit())).build()
        : job;
  }

  /// Whether the stage has succeeded, but an injected container keeps the Job from completing. Such
  /// a Job counts as complete, and must be deleted.
  public boolean heldOpenBySidecar() {
    return !deleting
        && attempts.stream().anyMatch(pod -> pod.reason().equals(Attempt.SIDECAR_REMAINS));
  }

  private Instant lastExit() {
    return attempts.stream()
        .flatMap(pod -> pod.containers().stream())
        .map(
            each ->
                each.state() instanceof Attempt.ContainerState.Terminated ended
                    ? ended.at()
                    : created)
        .max(Comparator.naturalOrder())
        .orElse(created);
  }

  /// @deprecated use [#notes]
  @Deprecated
  public SortedSet<String> told() {
    return notes();
  }

  /// @deprecated use [#active]
  @Deprecated
  public boolean atWork() {
    return active();
  }

  public JobFactsBuilder toBuilder() {
    return JobFactsBuilder.builder(this);
  }
}
