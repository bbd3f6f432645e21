package io.nodewright.cli.dashboard;

import io.nodewright.cli.dashboard.Rollout.Member;
import io.nodewright.cli.dashboard.ViewQuery.Link;
import io.nodewright.cli.explain.DriftText;
import io.nodewright.engine.rollout.CompartmentSpec;
import io.nodewright.engine.snapshot.NodeView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The dashboard's grid of nodes, filtered and grouped by zone or compartment.
///
/// @param named whether there are few enough nodes to print their names
/// @param filters links that each remove one filter
record NodeMap(
    int shown,
    int total,
    boolean named,
    List<Legend> legend,
    List<Link> filters,
    List<Link> groupings,
    List<Group> groups) {

  static final String ZONE = "topology.kubernetes.io/zone";
  private static final int MAX_NAMED = 60;
  private static final int MAX_LARGE = 1200;

  record Legend(Link link, StatusStyle status, int count) {}

  record Group(String title, int done, int total, List<Tile> tiles) {}

  record Tile(String name, StatusStyle status, String reason, boolean stuck, boolean open) {}

  static NodeMap of(List<Rollout> rollouts, ViewQuery query) {
    SortedMap<String, Member> all = new TreeMap<>();
    rollouts.forEach(
        rollout ->
            rollout.members().forEach((name, member) -> all.merge(name, member, NodeMap::merge)));
    Predicate<NodeView> search = query.search();
    List<Member> found =
        all.values().stream()
            .filter(each -> search.test(each.node()))
            .filter(each -> hasReason(each, query.get("reason")))
            .toList();
    List<Member> shown =
        found.stream().filter(each -> query.allows("status", each.status().key())).toList();
    boolean byZone =
        query.get("group").isEmpty()
            ? all.values().stream().allMatch(each -> each.compartment().isEmpty())
            : query.get("group").equals("zone");
    List<Group> groups = new ArrayList<>();
    shown.stream()
        .collect(
            Collectors.groupingBy(
                byZone ? NodeMap::zone : NodeMap::compartment, TreeMap::new, Collectors.toList()))
        .forEach((title, members) -> groups.add(group(title, members, query)));
    return new NodeMap(
        shown.size(),
        all.size(),
        shown.size() <= MAX_NAMED,
        legend(found, query),
        filters(query),
        List.of(
            new Link("Compartment", query.with("group", "compartment").href(), !byZone),
            new Link("Zone", query.with("group", "zone").href(), byZone)),
        groups);
  }

  boolean dense() {
    return shown > MAX_LARGE;
  }

  boolean filtered() {
    return shown != total;
  }

  /// Merges a node that is in two rollouts. Keeps the more urgent status and the first compartment.
  private static Member merge(Member earlier, Member later) {
    return new Member(
        earlier.node(),
        Collections.min(List.of(earlier.status(), later.status())),
        earlier.compartment().isEmpty() ? later.compartment() : earlier.compartment(),
        Stream.concat(earlier.reasons().stream(), later.reasons().stream())
            .sorted(Rollout.MOST_RELEVANT_FIRST)
            .toList(),
        DriftText.notable(
            Stream.concat(earlier.drift().stream(), later.drift().stream()).toList()));
  }

  private static boolean hasReason(Member member, String reason) {
    return reason.isEmpty() || member.reasonWords().anyMatch(reason::equals);
  }

  private static String zone(Member member) {
    return member.node().labels().getOrDefault(ZONE, "No zone");
  }

  private static String compartment(Member member) {
    return switch (member.compartment()) {
      case "" -> "No DeploymentPolicy";
      case CompartmentSpec.DEFAULT -> "Default compartment";
      default -> member.compartment();
    };
  }

  private static Group group(String title, List<Member> members, ViewQuery query) {
    List<Tile> tiles = new ArrayList<>();
    for (Member member : members) {
      String name = member.node().name();
      String reason = member.reasonWords().findFirst().orElse("");
      tiles.add(
          new Tile(
              name,
              member.status(),
              reason,
              member.stuck() || member.drifted(),
              name.equals(query.node())));
    }
    int done = (int) tiles.stream().filter(tile -> tile.status() == StatusStyle.COMPLETE).count();
    return new Group(title, done, tiles.size(), tiles);
  }

  private static List<Legend> legend(List<Member> members, ViewQuery query) {
    List<Legend> legend = new ArrayList<>();
    StatusStyle.count(members.stream().map(Member::status))
        .forEach(
            (status, count) ->
                legend.add(
                    new Legend(
                        query.toggle("status", status.key(), status.label()), status, count)));
    return legend;
  }

  private static List<Link> filters(ViewQuery query) {
    return Stream.of("nodewright", "status", "reason", "q")
        .filter(name -> !query.get(name).isEmpty())
        .map(
            name ->
                query.toggle(
                    name,
                    query.get(name),
                    (name.equals("q") ? "search" : name) + ": " + query.get(name)))
        .toList();
  }
}
