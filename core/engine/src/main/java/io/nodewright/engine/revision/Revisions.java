package io.nodewright.engine.revision;

import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Version;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The stored revisions of one NodeWright.
///
/// @param all ordered by when they were last rolled out, latest first
public record Revisions(List<RevisionView> all) {
  /// Nodes do not wait for their revision to be stored, which a status write or a failover delays.
  private static final Duration MAX_STORE_DELAY = Duration.ofMinutes(5);

  public Revisions {
    all =
        all.stream()
            .sorted(
                Comparator.comparingInt((RevisionView each) -> -each.state().sequence())
                    .thenComparing(RevisionView::name))
            .toList();
  }

  /// Selects a NodeWright's revisions, leaving out those of a deleted one with the same name.
  public static Revisions of(Collection<RevisionView> stored, String nodeWright, String uid) {
    return new Revisions(
        stored.stream()
            .filter(each -> each.nodeWright().equals(nodeWright))
            .filter(each -> each.ownerUid().isEmpty() || each.ownerUid().equals(uid))
            .toList());
  }

  public Optional<RevisionView> find(String id) {
    return all.stream().filter(each -> each.id().equals(id)).findFirst();
  }

  /// The revision's number, or the one that it will get when it is stored.
  public long number(String id) {
    return find(id)
        .map(RevisionView::number)
        .orElseGet(() -> all.stream().mapToLong(RevisionView::number).max().orElse(0) + 1);
  }

  /// The revision that completed most recently, and was not rolled back since.
  public Optional<RevisionView> lastCompleted() {
    return all.stream()
        .filter(each -> each.state().completed() > 0)
        .max(Comparator.comparingInt(each -> each.state().completed()));
  }

  /// The revision that a rollback of revision `id` returns to. Empty if there is none, or if `id`
  /// is itself the last completed revision and the nodes are still returning to it.
  public Optional<RevisionView> rollbackTarget(String id) {
    Revisions others = new Revisions(all.stream().filter(each -> !each.id().equals(id)).toList());
    return rollout(id, Instant.EPOCH).result() == RevisionState.Result.COMPLETE
        ? others.lastCompleted()
        : lastCompleted().filter(each -> !each.id().equals(id));
  }

  /// The state of the revision's current rollout. Unless the revision is the one that was rolled
  /// out last, that is a new rollout which starts `now`.
  public RevisionState rollout(String id, Instant now) {
    RevisionState stored = find(id).map(RevisionView::state).orElse(RevisionState.NONE);
    boolean open =
        stored.result() == RevisionState.Result.PROGRESSING
            || stored.result() == RevisionState.Result.COMPLETE;
    if (open && all.getFirst().id().equals(id)) {
      return stored;
    }
    int baseline =
        stored.completed() > 0
            ? stored.completed()
            : lastCompleted().map(each -> each.state().completed() - 1).orElse(0);
    return RevisionState.NONE.toBuilder()
        .sequence(all.isEmpty() ? 1 : all.getFirst().state().sequence() + 1)
        .started(now.truncatedTo(ChronoUnit.SECONDS))
        .result(RevisionState.Result.PROGRESSING)
        .completed(stored.completed())
        .baseline(baseline)
        .attempts(attempts())
        .build();
  }

  /// The IDs of the revisions after which `packages` has nothing to run, its own included.
  public SortedSet<String> equivalents(SortedMap<String, PackageSpec> packages) {
    SortedSet<String> ids = new TreeSet<>(List.of(RevisionId.of(packages)));
    all.stream()
        .filter(each -> PackageEdits.runsNothing(each.packages(), packages))
        .forEach(each -> ids.add(each.id()));
    return ids;
  }

  /// The attempt log of the latest rollout.
  public AttemptLog attempts() {
    return all.isEmpty() ? AttemptLog.NONE : all.getFirst().state().attempts();
  }

  /// The rollout before this one; [RevisionState#NONE] if it is no longer stored.
  public RevisionState before(RevisionState rollout) {
    return all.stream()
        .map(RevisionView::state)
        .filter(each -> each.sequence() == rollout.sequence() - 1)
        .findFirst()
        .orElse(RevisionState.NONE);
  }

  /// The time from which a node's run of its revision belongs to this rollout. That can be before
  /// the rollout's recorded start, but not before the previous rollout's.
  public Instant runsSince(RevisionState rollout) {
    Instant earliest = rollout.started().minus(MAX_STORE_DELAY);
    Instant previous = before(rollout).started();
    return previous.isAfter(earliest) ? previous : earliest;
  }

  /// The runs of the revision's latest rollout that started a stage.
  public List<NodeRun> runs(RevisionView revision, Stream<NodeHistory> histories) {
    Instant since = runsSince(revision.state());
    return histories
        .flatMap(history -> history.find(revision.id(), since).stream())
        .filter(NodeRun::startedStage)
        .toList();
  }

  /// The `pauseAt` step that the annotation `approved` names, if that is for the revision's current
  /// rollout.
  public Optional<PauseStep> approvedStep(String id, String annotation) {
    return Approval.parse(annotation)
        .filter(each -> each.revisionId().equals(id))
        .filter(each -> each.sequence() == rollout(id, Instant.EPOCH).sequence())
        .map(Approval::step);
  }

  public boolean anyRolledBack() {
    return all.stream().anyMatch(each -> each.state().result() == RevisionState.Result.ROLLED_BACK);
  }

  /// The package versions that an earlier rollback may not have removed from every host, latest
  /// first. A package with `uninstall.enabled` that was downgraded or dropped without an uninstall
  /// is included even if no rollback was recorded, because only a rollback permits such an edit.
  public List<PackageSpec> leftToUndo(SortedMap<String, PackageSpec> wanted) {
    List<PackageSpec> left = new ArrayList<>();
    Set<String> seen = new TreeSet<>();
    Set<String> undone = new TreeSet<>();
    for (RevisionView revision : all) {
      boolean rolledBack = revision.state().result() == RevisionState.Result.ROLLED_BACK;
      for (PackageSpec spec : revision.packages().values()) {
        PackageSpec now = wanted.get(spec.name());
        boolean latest = seen.add(now == null ? spec.name() : spec.ref().key());
        boolean owesUninstall = spec.uninstallEnabled() && !spec.uninstallApply();
        // Once a version is rolled back, the versions between it and the spec's are rolled back
        // too.
        boolean intermediate = undone.contains(spec.name());
        if (now == null
            ? intermediate || (latest && owesUninstall)
            : latest
                && Version.lower(now.ref().version(), spec.ref().version())
                && (owesUninstall || rolledBack || intermediate)) {
          undone.add(spec.name());
          left.add(spec);
        }
      }
    }
    return left;
  }

  /// The packages of the revisions that a rollback to revision `id` undoes, latest first.
  public List<PackageSpec> abandonedFor(String id) {
    int baseline = rollout(id, Instant.EPOCH).baseline();
    return all.stream()
        .filter(each -> !each.id().equals(id) && each.state().sequence() > baseline)
        .flatMap(each -> each.packages().values().stream())
        .toList();
  }
}
