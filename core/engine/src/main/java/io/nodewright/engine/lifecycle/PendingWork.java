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
/// @param firstStage whether `config` took the place of an empty `apply` or `upgrade`, and may
///   never have started
public record PendingWork(
    SortedSet<String> changedKeys,
    String interruptId,
    InstalledVersion replaces,
    boolean firstStage) {

  /// For a stage that took the place of no other.
  public PendingWork(SortedSet<String> changedKeys, String interruptId, InstalledVersion replaces) {
    this(changedKeys, interruptId, replaces, false);
  }

  public static final PendingWork NONE =
      new PendingWork(Collections.emptySortedSet(), "", InstalledVersion.NONE);

  public PendingWork {
    changedKeys =
        changedKeys.isEmpty()
            ? Collections.emptySortedSet()
            : Collections.unmodifiableSortedSet(new TreeSet<>(changedKeys));
  }

  public PendingWork withChangedKeys(Collection<String> keys) {
    return new PendingWork(new TreeSet<>(keys), interruptId, replaces, firstStage);
  }

  public PendingWork withInterruptId(String id) {
    return new PendingWork(changedKeys, id, replaces, firstStage);
  }

  /// A copy with another value for [#replaces].
  public PendingWork replacing(InstalledVersion installed) {
    return new PendingWork(changedKeys, interruptId, installed, firstStage);
  }

  /// A copy without what only a [#firstStage] keeps.
  public PendingWork afterFirstStage() {
    return firstStage ? new PendingWork(changedKeys, interruptId, InstalledVersion.NONE) : this;
  }
}
