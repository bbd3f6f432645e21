package io.nodewright.engine.interrupt;

import io.nodewright.engine.interrupt.Member.Standing;
import io.nodewright.engine.lifecycle.DependencyGraph;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.lifecycle.NextStage;
import io.nodewright.engine.lifecycle.PackageProgress;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Finds the packages that belong to a node's [InterruptGroup], from the spec and that node's
/// records.
public final class InterruptMembers {

  private final Map<String, PackageSpec> packages;
  private final Map<PackageRef, PackageRecord> entries;
  private final Map<String, List<String>> changedKeys;
  private final boolean deleting;
  private final Predicate<PackageRecord> failedPermanently;
  private final Collection<JobFacts> jobs;

  /// Creates an instance for one node.
  ///
  /// @param packages the spec's packages, by name
  /// @param changedKeys by package name, config keys whose interrupt was pending before a reset
  /// @param deleting whether the NodeWright is being deleted
  public InterruptMembers(
      Map<String, PackageSpec> packages,
      Map<PackageRef, PackageRecord> entries,
      Map<String, List<String>> changedKeys,
      boolean deleting,
      Predicate<PackageRecord> failedPermanently,
      Collection<JobFacts> jobs) {
    this.packages = packages;
    this.entries = entries;
    this.changedKeys = changedKeys;
    this.deleting = deleting;
    this.failedPermanently = failedPermanently;
    this.jobs = jobs;
  }

  /// The packages that need an interrupt at this stage.
  ///
  /// @param interruptStage `interrupt` or `uninstall-interrupt`
  public List<Member> of(Stage interruptStage) {
    List<Member> members = new ArrayList<>();
    for (PackageSpec spec : packages.values()) {
      member(spec, interruptStage).ifPresent(members::add);
    }
    // An uninstall may be what lets a failed interrupt succeed, so the retry waits for it.
    if (members.stream().anyMatch(member -> member.standing() == Standing.BEGUN)) {
      of(Stage.UNINSTALL_INTERRUPT).stream()
          .filter(member -> member.standing() == Standing.BUSY)
          .forEach(members::add);
    }
    return members;
  }

  private Optional<Member> member(PackageSpec spec, Stage interruptStage) {
    Optional<PackageRecord> entry = Optional.ofNullable(entries.get(spec.ref()));
    boolean uninstall = PackageProgress.uninstallRequested(spec, deleting);
    NextStage next =
        NextStage.of(
            spec,
            entries,
            entry.filter(failedPermanently).isPresent(),
            uninstall,
            changedKeys.getOrDefault(spec.name(), List.of()));
    return switch (next) {
      case NextStage.Nothing _, NextStage.TimedOut _, NextStage.Remove _ -> Optional.empty();
      case NextStage.Begin(PackageRecord record) ->
          memberAtStage(spec, record, interruptStage, uninstall);
      case NextStage.Continue(PackageRecord record) ->
          memberAtStage(spec, record, interruptStage, uninstall);
      case NextStage.Cancel(PackageRecord record) ->
          memberAtStage(spec, record, interruptStage, uninstall);
      case NextStage.OwesInterrupt(PackageRecord record) ->
          memberIfPending(spec, record, interruptStage, Standing.READY);
    };
  }

  private Optional<Member> memberAtStage(
      PackageSpec spec, PackageRecord record, Stage interruptStage, boolean uninstall) {
    return switch (record.stage()) {
      case UNINSTALL ->
          waitsForDependents(spec)
              ? Optional.empty()
              : memberIfPending(spec, record, interruptStage, Standing.BUSY);
      case UNINSTALL_INTERRUPT ->
          covered(spec.ref(), record.stage())
              ? Optional.empty()
              : memberIfPending(spec, record, interruptStage, Standing.READY);
      case APPLY, UPGRADE, CONFIG ->
          uninstall
              ? Optional.empty()
              : memberIfPending(spec, record, interruptStage, Standing.BUSY);
      case INTERRUPT ->
          covered(spec.ref(), record.stage())
              ? Optional.empty()
              : memberIfPending(spec, record, interruptStage, Standing.BEGUN);
      case POST_INTERRUPT -> Optional.empty();
    };
  }

  private Optional<Member> memberIfPending(
      PackageSpec spec, PackageRecord record, Stage interruptStage, Standing standing) {
    boolean uninstalls = record.stage().isUninstall();
    boolean removed = uninstalls && spec.undo() != PackageSpec.Undo.REPLACE;
    if (removed != (interruptStage == Stage.UNINSTALL_INTERRUPT)
        || (!uninstalls && waits(spec, record))) {
      return Optional.empty();
    }
    return switch (OwedInterrupt.of(
        spec, record, changedKeys.getOrDefault(spec.name(), List.of()))) {
      case Interrupt.None _ -> Optional.empty();
      case Interrupt.Of owed -> Optional.of(new Member(spec.ref(), owed, standing));
    };
  }

  /// Whether to leave the package out of the group. Normally true if a dependency is not done on
  /// this node. While the NodeWright is being deleted, true unless the package must finish its
  /// stage ([PackageProgress#mustEnd]).
  private boolean waits(PackageSpec spec, PackageRecord record) {
    return deleting
        ? !PackageProgress.mustEnd(
            entries, record, PackageProgress.uninstallRequested(spec, deleting))
        : !DependencyGraph.notDone(spec, packages, entries, changedKeys, deleting).isEmpty();
  }

  private boolean waitsForDependents(PackageSpec spec) {
    return !DependencyGraph.dependentsToGoFirst(spec, packages, entries, deleting).isEmpty();
  }

  /// Whether a Job already accounts for the package's interrupt: one that is unfinished, whose
  /// result is not recorded yet, or that has failed permanently.
  private boolean covered(PackageRef ref, Stage stage) {
    return jobs.stream()
        .filter(job -> job.key().stage() == stage && job.covers().contains(ref))
        .anyMatch(this::stillCovers);
  }

  private boolean stillCovers(JobFacts job) {
    if (job.unfinished() || job.awaitsProcessing()) {
      return true;
    }
    return job.phase() instanceof JobPhase.Failed
        && job.recordsIn(entries).stream().anyMatch(failedPermanently);
  }
}
