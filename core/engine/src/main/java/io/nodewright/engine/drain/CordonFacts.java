package io.nodewright.engine.drain;

import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// Who keeps a node from being scheduled, as a NodeWright sees it.
///
/// @param unschedulable `spec.unschedulable`
/// @param own whether the NodeWright's own `cordon_<nw>` is there
/// @param others names of the other NodeWrights whose `cordon_*` is there, alive or not
/// @param persistent whether `runtimeRequiredCordon` is there
/// @param claims other field managers that own `spec.unschedulable`
public record CordonFacts(
    boolean unschedulable,
    boolean own,
    SortedSet<String> others,
    boolean persistent,
    List<String> claims) {

  /// A cordon that no other field manager claims.
  public CordonFacts(
      boolean unschedulable, boolean own, SortedSet<String> others, boolean persistent) {
    this(unschedulable, own, others, persistent, List.of());
  }

  /// Copies the names.
  public CordonFacts {
    others = Collections.unmodifiableSortedSet(new TreeSet<>(others));
    claims = List.copyOf(claims);
  }
}
