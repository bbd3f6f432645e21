package io.nodewright.engine.rollout;

import io.nodewright.engine.names.ByName;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/// The result of one run of the batch algorithm.
///
/// @param running batch members that may run stages, once the stored status lists them
/// @param admitted nodes that joined a batch in this step
/// @param compartmentOf the compartment of each selected node
/// @param holds the compartments whose budget is exhausted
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

  /// A step that changes nothing: no node runs or joins a batch, and no batch is evaluated.
  public static RolloutStep unchanged(Membership membership) {
    return new RolloutStep(
        membership,
        Collections.emptySortedSet(),
        Collections.emptySortedSet(),
        ByName.empty(),
        List.of());
  }

  public RolloutStep {
    running = Collections.unmodifiableSortedSet(new TreeSet<>(running));
    admitted = Collections.unmodifiableSortedSet(new TreeSet<>(admitted));
    events = List.copyOf(events);
    holds = ByName.copyOf(holds);
  }

  /// @deprecated use [#unchanged]
  @Deprecated
  public static RolloutStep standing(Membership membership) {
    return unchanged(membership);
  }

  /// @deprecated use [#events]
  @Deprecated
  public List<BatchNews> news() {
    return events();
  }
}
