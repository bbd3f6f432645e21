package io.nodewright.engine.internal.facts;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Version;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.revision.Revisions;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Finds the old revisions that must not be pruned, because a rollback past them needs their
/// interrupts. See [RollbackInterrupts].
public final class IntermediateRevisions {
  private IntermediateRevisions() {}

  /// The IDs of the revisions whose interrupts a rollback to one of the `kept` revisions may need.
  /// If several revisions have the same interrupt for a package, only the latest is kept.
  public static Set<String> toKeep(Revisions stored, Set<String> kept) {
    List<RevisionView> targets =
        stored.all().stream().filter(each -> kept.contains(each.id())).toList();
    Set<String> seen = new TreeSet<>();
    Set<String> ids = new TreeSet<>();
    for (RevisionView revision : stored.all()) {
      for (PackageSpec spec : revision.packages().values()) {
        if (spec.interrupt() instanceof Interrupt.Of interrupt
            && targets.stream().anyMatch(each -> each.packages().containsKey(spec.name()))
            && targets.stream().anyMatch(each -> goesPast(each, revision, spec))
            && seen.add(spec.name() + " " + interrupt.shown())) {
          ids.add(revision.id());
        }
      }
    }
    return ids;
  }

  /// Whether a rollback to `target` undoes the package `spec` from `revision`, and `target` does
  /// not have the same interrupt for it.
  private static boolean goesPast(RevisionView target, RevisionView revision, PackageSpec spec) {
    PackageSpec earlier = target.packages().get(spec.name());
    if (earlier == null) {
      return true;
    }
    boolean later =
        Version.lower(earlier.ref().version(), spec.ref().version())
            || revision.number() > target.number();
    return later
        && !earlier.ref().equals(spec.ref())
        && !earlier.interrupt().equals(spec.interrupt());
  }
}
