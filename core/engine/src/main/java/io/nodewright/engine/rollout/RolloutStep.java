package io.nodewright.engine.rollout;

import io.nodewright.engine.names.ByName;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/// One pass of the batch engine.
///
/// @param membership what is to be remembered
/// @param running members that may run stages; only those whose membership is stored already may
///   start any
/// @param admitted members picked in this pass
/// @param compartmentOf compartment of each node in scope
/// @param events what is to be told
/// @param holds compartments that their budget keeps from making progress
public record RolloutStep(
    Membership membership,
    SortedSet<String> running,
    SortedSet<String> admitted,
    ByName<String> compartmentOf,
    List<BatchNews> events,
    SortedMap<String, BudgetHold> holds) {

  /// A step in which no budget is exhausted.
  public RolloutStep(
      Membership membership,
      SortedSet<String> running,
      SortedSet<String> admitted,
      ByName<String> compartmentOf,
      List<BatchNews> events) {
    this(membership, running, admitted, compartmentOf, events, Collections.emptySortedMap());
  }

  /// A pass that leaves all as it was: nobody runs, nobody is picked, no batch is judged.
  public static RolloutStep unchanged(Membership memory) {
    return new RolloutStep(
        memory,
        Collections.emptySortedSet(),
        Collections.emptySortedSet(),
        ByName.empty(),
        List.of());
  }

  /// Copies the collections.
  public RolloutStep {
    running = Collections.unmodifiableSortedSet(new TreeSet<>(running));
    admitted = Collections.unmodifiableSortedSet(new TreeSet<>(admitted));
    events = List.copyOf(events);
    holds = ByName.copyOf(holds);
  }

  /// @deprecated use [#unchanged]
  @Deprecated
  public static RolloutStep standing(Membership memory) {
    return unchanged(memory);
  }

  /// @deprecated use [#events]
  @Deprecated
  public List<BatchNews> news() {
    return events();
  }
}
