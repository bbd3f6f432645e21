package io.nodewright.engine.internal.facts;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Version;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.revision.Revisions;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// The revisions that must stay for the sake of [RollbackInterrupts].
public final class IntermediateRevisions {
  private IntermediateRevisions() {}

  /// The IDs of the revisions whose interrupts a rollback to one of the `kept` revisions may need.
  /// The latest revision with an interrupt stands in for the others, which bounds their number.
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

  /// Whether a rollback to `target` undoes `spec` of `revision`, and lacks its interrupt.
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
