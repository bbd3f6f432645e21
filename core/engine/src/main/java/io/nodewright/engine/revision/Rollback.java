package io.nodewright.engine.revision;

import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import java.util.List;
import java.util.Optional;

/// Whether a NodeWright's nodes are returning to an earlier revision, and what they must undo.
///
/// @param abandoned the packages of the revisions to undo, latest first. With [Kind#NONE], the
///   packages that an earlier rollback may not have removed from every host.
public record Rollback(Kind kind, List<PackageSpec> abandoned) {
  public static final Rollback NONE = new Rollback(Kind.NONE, List.of());

  public Rollback {
    abandoned = List.copyOf(abandoned);
  }

  public enum Kind {
    NONE,
    /// The spec has the earlier revision, and an annotation declares the rollback.
    REQUESTED,
    /// The spec still has the revision that failed.
    AUTOMATIC
  }

  public boolean active() {
    return kind != Kind.NONE;
  }

  /// Whether hosts may have a rolled-back version to remove, during a rollback or after a spec edit
  /// has ended one early.
  public boolean undoes() {
    return active() || !abandoned.isEmpty();
  }

  public boolean automatic() {
    return kind == Kind.AUTOMATIC;
  }

  /// The latest definition of this package version among the revisions that are rolled back.
  public Optional<PackageSpec> definition(PackageRef ref) {
    return abandoned.stream().filter(each -> each.ref().equals(ref)).findFirst();
  }

  /// Whether this rollout returns to a revision that is known to work.
  public boolean restores(RevisionState rollout) {
    return automatic() || (active() && rollout.completed() > 0);
  }

  /// Whether that return is still under way. Its annotation can stay for long afterwards.
  public boolean restoring(RevisionState rollout) {
    return restores(rollout)
        && rollout.result() != RevisionState.Result.COMPLETE
        && !rollout.selector().widened();
  }
}
