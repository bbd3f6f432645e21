package io.nodewright.cli.dashboard;

import io.nodewright.cli.dashboard.ViewQuery.Link;
import io.nodewright.engine.inspection.DriftFinding;
import io.nodewright.engine.status.Verdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An entry in the list of problems that need attention: the nodes of one NodeWright that wait for
/// the same reason, or have the same drift state.
///
/// @param cause the wait reason of the first node, shown for the whole group
/// @param example the node that `cause` comes from; empty if all nodes have the same message
record AttentionItem(
    String nodeWright,
    Verdict.Severity rank,
    WaitReasonDisplay cause,
    String example,
    List<Link> nodes) {

  private static final int MAX_LISTED_NODES = 3;

  /// Groups waiting nodes by NodeWright and reason, most severe first. Omits routine waits.
  static List<AttentionItem> of(List<Rollout> rollouts, ViewQuery query, Instant now) {
    List<AttentionItem> all = new ArrayList<>();
    for (Rollout rollout : rollouts) {
      Stream.concat(
              rollout.members().values().stream().flatMap(each -> each.reasons().stream()),
              rollout.reasons().stream())
          .filter(each -> each.reason().severity().compareTo(Verdict.Severity.HELD) >= 0)
          .collect(Collectors.groupingBy(Verdict::reason, TreeMap::new, Collectors.toList()))
          .values()
          .forEach(same -> all.add(group(rollout, same, query, now)));
      rollout.members().values().stream()
          .flatMap(each -> each.drift().stream())
          .collect(Collectors.groupingBy(DriftFinding::state, TreeMap::new, Collectors.toList()))
          .values()
          .forEach(same -> all.add(driftGroup(rollout, same, query, now)));
    }
    all.sort(Comparator.comparing(AttentionItem::rank).reversed());
    return all;
  }

  private static AttentionItem group(
      Rollout rollout, List<Verdict> same, ViewQuery query, Instant now) {
    Verdict first = same.getFirst();
    List<String> names =
        same.stream().map(Verdict::node).filter(name -> !name.isEmpty()).distinct().toList();
    List<Link> links = links(rollout, names, first.reason().word(), query);
    boolean alike =
        names.size() < 2 || same.stream().allMatch(each -> each.message().equals(first.message()));
    return new AttentionItem(
        rollout.name(),
        first.reason().severity(),
        WaitReasonDisplay.of(rollout, first, now),
        alike ? "" : first.node(),
        links);
  }

  private static AttentionItem driftGroup(
      Rollout rollout, List<DriftFinding> same, ViewQuery query, Instant now) {
    DriftFinding first = same.getFirst();
    List<String> names = same.stream().map(DriftFinding::node).distinct().toList();
    return new AttentionItem(
        rollout.name(),
        WaitReasonDisplay.rank(first.state()),
        WaitReasonDisplay.of(rollout, first, now),
        names.size() < 2 ? "" : first.node(),
        links(rollout, names, first.state().word(), query));
  }

  private static List<Link> links(
      Rollout rollout, List<String> names, String reason, ViewQuery query) {
    List<Link> links = new ArrayList<>();
    names.stream()
        .limit(MAX_LISTED_NODES)
        .forEach(name -> links.add(query.toggle("node", name, name)));
    if (names.size() > MAX_LISTED_NODES) {
      links.add(
          query
              .withoutFilters()
              .with("nodewright", rollout.name())
              .toggle("reason", reason, String.format(Locale.ROOT, "All %,d nodes", names.size())));
    }
    return links;
  }
}
