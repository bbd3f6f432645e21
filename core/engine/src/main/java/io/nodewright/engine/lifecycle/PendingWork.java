package io.nodewright.engine.lifecycle;

import java.util.Collection;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/// What a package's record must remember, besides its stage, until its run ends.
///
/// @param changedKeys config keys whose interrupt is still owed
/// @param interruptId the `SKYHOOK_RESOURCE_ID` of the interrupt that has begun; otherwise empty
/// @param replaces what was installed before an `apply` or `upgrade` that has not succeeded
public record PendingWork(
    SortedSet<String> changedKeys, String interruptId, InstalledVersion replaces) {

  /// Nothing is pending.
  public static final PendingWork NONE =
      new PendingWork(Collections.emptySortedSet(), "", InstalledVersion.NONE);

  /// Copies the keys.
  public PendingWork {
    changedKeys =
        changedKeys.isEmpty()
            ? Collections.emptySortedSet()
            : Collections.unmodifiableSortedSet(new TreeSet<>(changedKeys));
  }

  /// A copy with other changed keys.
  public PendingWork withChangedKeys(Collection<String> keys) {
    return new PendingWork(new TreeSet<>(keys), interruptId, replaces);
  }

  /// A copy with another interrupt.
  public PendingWork withInterruptId(String id) {
    return new PendingWork(changedKeys, id, replaces);
  }

  /// A copy that replaces another version.
  public PendingWork replacing(InstalledVersion installed) {
    return new PendingWork(changedKeys, interruptId, installed);
  }
}
