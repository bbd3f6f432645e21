package io.nodewright.engine.lifecycle;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// What was seen of one Job of ours.
///
/// @param key what it is for, from its labels and its package annotation
/// @param name its object name
/// @param uid its UID
/// @param ownerUid UID of its controller: a NodeWright of that name, now or earlier
/// @param created when it was created
/// @param activeSince since when it starts Pods: its start, or its last resume; [Instant#EPOCH]
///   while the Job controller has not said so
/// @param phase how it stands
/// @param processed whether its result is recorded (the processed marker)
/// @param suspended `spec.suspend`
/// @param deleting whether it has a deletion timestamp
/// @param hasTtl whether `ttlSecondsAfterFinished` is set
/// @param failedAttempts `status.failed`
/// @param template what is compared with the spec; meaningful for package stages
/// @param covers packages that an interrupt Job satisfies, winner first; empty for package stages
/// @param restartAllowance restart budget of an interrupt Job fixed at its creation; negative when
///   it has none
/// @param restartLimitExceeded whether it was ended for its restarts
/// @param notes what of it was told already, one word each
/// @param run what only an interrupt Job tells; [InterruptRun#NONE] for a package stage
/// @param attempts the Pods that were seen, oldest first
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

  /// Copies the collections.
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

  /// Stands in for a deleted Job whose pod may still be running. It has the pod's name, and counts
  /// as being deleted.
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

  /// Whether it may still start Pods, or have one at work.
  public boolean unfinished() {
    return phase.unfinished();
  }

  /// Whether it may work on its node now: a suspended Job has no Pods.
  public boolean active() {
    return unfinished() && !suspended;
  }

  /// Whether it finished and its result is not recorded yet.
  public boolean awaitsProcessing() {
    return !unfinished() && !processed;
  }

  /// This Job with the Pods that were seen of it.
  public JobFacts withAttempts(List<Attempt> seen) {
    return toBuilder().attempts(seen).build();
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
