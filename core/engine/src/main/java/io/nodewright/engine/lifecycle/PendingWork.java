package io.nodewright.engine.lifecycle;

import java.util.Collection;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/// What a package's record must remember across stages until the install or uninstall finishes.
///
/// @param changedKeys changed config keys whose interrupt has yet to run
/// @param interruptId the `SKYHOOK_RESOURCE_ID` of the interrupt that has begun; otherwise empty
/// @param replaces while an `apply` or `upgrade` has yet to succeed, the previously installed
///   version
public record PendingWork(
    SortedSet<String> changedKeys, String interruptId, InstalledVersion replaces) {

  public static final PendingWork NONE =
      new PendingWork(Collections.emptySortedSet(), "", InstalledVersion.NONE);

  public PendingWork {
    changedKeys =
        changedKeys.isEmpty()
            ? Collections.emptySortedSet()
            : Collections.unmodifiableSortedSet(new TreeSet<>(changedKeys));
  }

  public PendingWork withChangedKeys(Collection<String> keys) {
    return new PendingWork(new TreeSet<>(keys), interruptId, replaces);
  }

  public PendingWork withInterruptId(String id) {
    return new PendingWork(changedKeys, id, replaces);
  }

  /// A copy with another value for [#replaces].
  public PendingWork replacing(InstalledVersion installed) {
    return new PendingWork(changedKeys, interruptId, installed);
  }
}
