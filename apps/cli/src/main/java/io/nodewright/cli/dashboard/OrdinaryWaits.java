package io.nodewright.cli.dashboard;

import io.nodewright.cli.dashboard.ViewQuery.Link;
import io.nodewright.engine.status.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The routine activity and wait reasons of one NodeWright's nodes, for which no user action is
/// needed.
record OrdinaryWaits(String nodeWright, List<Row> rows) {

  /// @param nodes how many nodes have this wait reason; 0 if unknown
  /// @param cause the wait reason of the first of these nodes
  record Row(Link link, int nodes, WaitReasonDisplay cause, String example) {
    String unit() {
      return nodes == 1 ? "node" : "nodes";
    }
  }

  static OrdinaryWaits of(DashboardSnapshot fleet, Rollout rollout, ViewQuery query) {
    Predicate<Verdict> ordinary = each -> !AttentionItem.needsAttention(each, fleet.snapshot());
    Stream<Verdict> ofNodes =
        rollout.members().values().stream()
            .map(Rollout.Member::reasons)
            .filter(reasons -> reasons.stream().allMatch(ordinary))
            .flatMap(reasons -> reasons.stream().limit(1));
    ViewQuery filtered = query.with("status", "").with("nodewright", rollout.name());
    List<Row> rows = new ArrayList<>();
    Stream.concat(ofNodes, rollout.reasons().stream().filter(ordinary))
        .collect(Collectors.groupingBy(Verdict::reason, TreeMap::new, Collectors.toList()))
        .forEach(
            (reason, same) ->
                rows.add(
                    new Row(
                        filtered.toggle("reason", reason.word(), reason.word()),
                        fleet.complete()
                            ? (int) same.stream().filter(each -> !each.node().isEmpty()).count()
                            : 0,
                        WaitReasonDisplay.of(rollout, same.getFirst(), fleet.time()),
                        AttentionItem.exampleOf(same))));
    return new OrdinaryWaits(rollout.name(), rows);
  }
}
