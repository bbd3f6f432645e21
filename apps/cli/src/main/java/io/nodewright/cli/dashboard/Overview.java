package io.nodewright.cli.dashboard;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The first view: problems, then rollouts, then nodes.
///
/// @param filter the selected NodeWright; otherwise empty
/// @param detail the selected node's details; at most one element
record Overview(
    boolean partial,
    String filter,
    CollapsibleList<AttentionItem> attention,
    CollapsibleList<RolloutCard> cards,
    NodeMap map,
    List<OrdinaryWaits> waits,
    List<NodeDetail> detail) {

  private static final int UNFOLDED_PROBLEMS = 4;

  static Overview of(
      DashboardSnapshot fleet,
      List<Rollout> ordered,
      List<AttentionItem> problems,
      ViewQuery query) {
    String filter = query.get("nodewright");
    List<Rollout> selected =
        fleet.rollouts().stream().filter(each -> query.allows("nodewright", each.name())).toList();
    List<String> troubled = problems.stream().map(AttentionItem::nodeWright).toList();
    Map<Boolean, List<RolloutCard>> folded =
        ordered.stream()
            .collect(
                Collectors.partitioningBy(
                    each ->
                        each.finished()
                            && !troubled.contains(each.name())
                            && !each.name().equals(filter),
                    Collectors.mapping(each -> RolloutCard.of(each, query), Collectors.toList())));
    return new Overview(
        !fleet.complete(),
        filter,
        CollapsibleList.after(
            UNFOLDED_PROBLEMS,
            problems.stream()
                .filter(each -> query.allows("nodewright", each.nodeWright()))
                .toList()),
        new CollapsibleList<>(
            folded.getOrDefault(false, List.of()), folded.getOrDefault(true, List.of())),
        NodeMap.of(selected, query),
        selected.stream()
            .map(each -> OrdinaryWaits.of(fleet, each, query))
            .filter(each -> !each.rows().isEmpty())
            .toList(),
        NodeDetail.selected(fleet, query));
  }
}
