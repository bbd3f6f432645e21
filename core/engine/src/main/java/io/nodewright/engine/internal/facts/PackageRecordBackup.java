package io.nodewright.engine.internal.facts;

import io.nodewright.engine.lifecycle.InstalledVersion;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.PendingWork;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.ParsedAnnotation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The Node annotation `managed_<name>`, a backup of the package records. A reset or rerun deletes
/// records without changing the host. The backup preserves which versions are installed and which
/// interrupts are pending.
public final class PackageRecordBackup {

  private PackageRecordBackup() {}

  /// The annotation's content: a copy of each `current` record, plus the `cleared` copies.
  ///
  /// @param cleared the saved copies for packages whose record was deleted
  public static NodeState.Known of(
      Collection<PackageRecord> current, Collection<PackageRecord> cleared) {
    SortedMap<PackageRef, PackageRecord> all = new TreeMap<>();
    cleared.forEach(each -> all.put(each.ref(), each));
    for (PackageRecord entry : current) {
      all.keySet().removeIf(ref -> ref.name().equals(entry.ref().name()));
      // Don't back up an uninstall's record, so that deleting that record cancels the uninstall.
      if (!entry.inUninstallCycle()) {
        all.put(entry.ref(), copy(entry));
      }
    }
    return new NodeState.Known(all);
  }

  /// Gives a Node without records a backup for each package that one of `jobs` may have installed.
  /// Jobs find their node by name, so one that was created for a deleted Node can run on its
  /// replacement, which then needs the uninstall too.
  static NodeRecord adoptJobs(NodeRecord record, List<JobFacts> jobs, ReconcileContext context) {
    if (jobs.isEmpty()
        || record.managed().present()
        || !record.stateText().equals(NodeRecord.ABSENT)) {
      return record;
    }
    List<PackageRecord> begun = new ArrayList<>();
    for (JobFacts job : jobs) {
      PackageSpec spec = context.targets().delivered().get(job.key().ref().name());
      if (spec != null && mayInstall(job) && job.ownerUid().equals(context.view().uid())) {
        begun.add(installing(spec, job.key().ref()));
      }
    }
    return begun.isEmpty()
        ? record
        : record.toBuilder()
            .managed(new ParsedAnnotation<>(NodeRecord.ABSENT, of(begun, List.of())))
            .build();
  }

  /// Whether the backup comes from [#adoptJobs], and is not on the Node yet.
  public static boolean unstored(NodeRecord record) {
    return !record.managed().present() && !record.managedEntries().isEmpty();
  }

  private static PackageRecord installing(PackageSpec spec, PackageRef ref) {
    return PackageRecord.starting(spec, Stage.APPLY, false).toBuilder()
        .ref(ref)
        .containerSha(spec.ref().equals(ref) ? spec.containerSha() : "")
        .configDigest(spec.checksum().digest())
        .build();
  }

  private static boolean mayInstall(JobFacts job) {
    Stage stage = job.key().stage();
    return !job.processed() && !job.deleting() && !stage.isUninstall() && !stage.isInterrupt();
  }

  /// Copies a record without its stage and restart count, so that the annotation changes rarely.
  static PackageRecord copy(PackageRecord entry) {
    return new PackageRecord(
        entry.ref(),
        entry.image(),
        entry.containerSha(),
        Stage.APPLY,
        entry.installing() ? StageState.IN_PROGRESS : StageState.COMPLETE,
        0,
        false,
        entry.sequence(),
        Collections.emptySortedMap(),
        entry.configDigest(),
        new PendingWork(entry.pending().changedKeys(), "", entry.pending().replaces()));
  }

  /// Restores from the `managed` copies any fields that another tool dropped from `stored`.
  static SortedMap<PackageRef, PackageRecord> repair(
      SortedMap<PackageRef, PackageRecord> stored, SortedMap<PackageRef, PackageRecord> managed) {
    SortedMap<PackageRef, PackageRecord> repaired = stored;
    for (PackageRecord kept : managed.values()) {
      PackageRecord entry = stored.get(kept.ref());
      if (entry != null && entry.configDigest().isEmpty() && !kept.configDigest().isEmpty()) {
        PendingWork pending =
            entry.installing() ? kept.pending() : kept.pending().replacing(InstalledVersion.NONE);
        repaired = new TreeMap<>(repaired);
        repaired.put(
            entry.ref(),
            entry
                .withConfigDigest(kept.configDigest())
                .withPending(pending)
                .inSequence(kept.sequence()));
      }
    }
    return repaired;
  }
}
