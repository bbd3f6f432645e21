package io.nodewright.engine.drain;

import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// Who has cordoned a node, from the point of view of one NodeWright.
///
/// @param own whether this NodeWright's `cordon_<name>` annotation is present
/// @param others the other NodeWrights that have such an annotation, including deleted ones
/// @param persistent whether the annotation `runtimeRequiredCordon` is present
/// @param claims other field managers that own `spec.unschedulable`
public record CordonFacts(
    boolean unschedulable,
    boolean own,
    SortedSet<String> others,
    boolean persistent,
    List<String> claims) {

  /// A cordon that no other field manager owns.
  public CordonFacts(
      boolean unschedulable, boolean own, SortedSet<String> others, boolean persistent) {
    this(unschedulable, own, others, persistent, List.of());
  }

  public CordonFacts {
    others = Collections.unmodifiableSortedSet(new TreeSet<>(others));
    claims = List.copyOf(claims);
  }
}
