package io.nodewright.engine.lifecycle;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The changes that a finished or failing Job makes to a node's package records. A Job affects only
/// packages whose record is still at the Job's stage.
///
/// @param failedPermanently whether this result makes the failure final; an event reports it once
public record JobResult(
    SortedMap<PackageRef, PackageRecord> put,
    SortedSet<PackageRef> remove,
    boolean failedPermanently) {

  /// No change: the result is already recorded, or the record has moved on to another stage.
  public static final JobResult NOTHING =
      new JobResult(Collections.emptySortedMap(), Collections.emptySortedSet(), false);

  public JobResult {
    put = Collections.unmodifiableSortedMap(new TreeMap<>(put));
    remove = Collections.unmodifiableSortedSet(new TreeSet<>(remove));
  }

  public boolean changesRecord() {
    return !put.isEmpty() || !remove.isEmpty();
  }

  /// The result of a finished Job that has not been processed.
  ///
  /// @param job a Job of the stage `apply`, `upgrade`, `config`, `post-interrupt` or `uninstall`
  /// @param interruptFollows tests whether a package needs an interrupt after its uninstall
  public static JobResult ofFinished(
      JobFacts job,
      Map<PackageRef, PackageRecord> entries,
      Evidence evidence,
      Predicate<PackageRef> interruptFollows) {
    PackageRecord entry = entries.get(job.key().ref());
    return switch (job.phase()) {
      case JobPhase.Complete _ ->
          ofComplete(job, Optional.ofNullable(entry), entries, evidence, interruptFollows);
      case JobPhase.Failed _ -> ofFailed(job, Optional.ofNullable(entry), evidence);
      case JobPhase.Unfinished _, JobPhase.Failing _, JobPhase.Lost _ -> NOTHING;
    };
  }

  /// The result so far of an unfinished Job. The first failed attempt or a stuck pod makes the
  /// stage `erroring`, and later failures raise its restart count. A running retry changes nothing.
  public static JobResult ofAttempts(
      JobFacts job, Map<PackageRef, PackageRecord> entries, Evidence evidence) {
    PackageRecord entry = entries.get(job.key().ref());
    if (entry == null || !entry.openAt(job.key().stage())) {
      return NOTHING;
    }
    if (evidence.genuineFailure()) {
      int restarts = Math.max(entry.restarts(), evidence.restarts());
      return changed(entry, entry.with(StageState.ERRORING, restarts));
    }
    if (evidence.stuck()) {
      return changed(entry, entry.with(StageState.ERRORING, entry.restarts()));
    }
    return NOTHING;
  }

  private static JobResult ofComplete(
      JobFacts job,
      Optional<PackageRecord> entry,
      Map<PackageRef, PackageRecord> entries,
      Evidence evidence,
      Predicate<PackageRef> interruptFollows) {
    Stage stage = job.key().stage();
    if (entry.isEmpty() || !entry.get().openAt(stage)) {
      return NOTHING; // the Job is outdated, or its success is already recorded
    }
    return switch (stage) {
      case APPLY -> put(installed(entry.get(), evidence));
      case CONFIG, POST_INTERRUPT ->
          put(
              entry
                  .get()
                  .with(StageState.COMPLETE, evidence.restarts())
                  .withPending(entry.get().pending().afterFirstStage()));
      case UPGRADE -> upgraded(entry.get(), entries, evidence);
      case UNINSTALL -> uninstalled(entry.get(), entries, interruptFollows.test(job.key().ref()));
      case INTERRUPT, UNINSTALL_INTERRUPT -> NOTHING;
    };
  }

  private static PackageRecord installed(PackageRecord entry, Evidence evidence) {
    return entry
        .with(StageState.COMPLETE, evidence.restarts())
        .withPending(entry.pending().replacing(InstalledVersion.NONE));
  }

  /// The result of a successful uninstall. If this version's install never succeeded and an earlier
  /// version is still on the host, the earlier version is uninstalled next, and both uninstalls
  /// share one interrupt.
  public static JobResult uninstalled(
      PackageRecord entry, Map<PackageRef, PackageRecord> entries, boolean interruptFollows) {
    InstalledVersion before = entry.installed();
    boolean another = before.present() && !before.version().equals(entry.ref().version());
    SortedMap<PackageRef, PackageRecord> put = new TreeMap<>();
    if (another || interruptFollows) {
      InstalledVersion next = another ? before : entry.version();
      PackageRef ref = new PackageRef(entry.ref().name(), next.version());
      put.put(
          ref,
          new PackageRecord(
              ref,
              next.image(),
              next.containerSha(),
              another ? Stage.UNINSTALL : Stage.UNINSTALL_INTERRUPT,
              StageState.IN_PROGRESS,
              0,
              false,
              0,
              entry.unknownMembers(),
              entry.configDigest(),
              PendingWork.NONE.withChangedKeys(entry.pending().changedKeys())));
    }
    return new JobResult(put, versionsBut(put.keySet(), entry, entries), false);
  }

  /// A successful upgrade removes the records of the package's other versions.
  private static JobResult upgraded(
      PackageRecord entry, Map<PackageRef, PackageRecord> entries, Evidence evidence) {
    SortedMap<PackageRef, PackageRecord> put = new TreeMap<>();
    put.put(entry.ref(), installed(entry, evidence).inSequence(0));
    return new JobResult(put, versionsBut(put.keySet(), entry, entries), false);
  }

  private static SortedSet<PackageRef> versionsBut(
      Set<PackageRef> kept, PackageRecord entry, Map<PackageRef, PackageRecord> entries) {
    return entries.keySet().stream()
        .filter(ref -> ref.name().equals(entry.ref().name()) && !kept.contains(ref))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /// A failed Job fails the stage only if an attempt failed because of the package, as observed now
  /// or recorded earlier.
  private static JobResult ofFailed(
      JobFacts job, Optional<PackageRecord> entry, Evidence evidence) {
    if (entry.isEmpty() || !entry.get().openAt(job.key().stage())) {
      return NOTHING;
    }
    PackageRecord open = entry.get();
    // The pod whose failure made the stage erroring may have been deleted since.
    boolean recordedBefore = open.state() == StageState.ERRORING;
    if (!evidence.genuineFailure() && !recordedBefore) {
      return NOTHING;
    }
    int restarts = Math.max(open.restarts(), evidence.restarts());
    PackageRecord failed = open.with(StageState.ERRORING, restarts);
    SortedMap<PackageRef, PackageRecord> put = new TreeMap<>();
    if (!failed.equals(open)) {
      put.put(failed.ref(), failed);
    }
    return new JobResult(put, Collections.emptySortedSet(), true);
  }

  private static JobResult changed(PackageRecord before, PackageRecord after) {
    return before.equals(after) ? NOTHING : put(after);
  }

  public static JobResult put(PackageRecord record) {
    SortedMap<PackageRef, PackageRecord> put = new TreeMap<>();
    put.put(record.ref(), record);
    return new JobResult(put, Collections.emptySortedSet(), false);
  }

  /// @deprecated use [#failedPermanently]
  @Deprecated
  public boolean failedForGood() {
    return failedPermanently();
  }
}
