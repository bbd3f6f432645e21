package io.nodewright.cli.dashboard;

import io.nodewright.cli.cluster.ApiFailure;
import io.nodewright.cli.dashboard.ViewQuery.Link;
import io.nodewright.engine.inspection.DriftFinding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The part of the page that all views share: the tabs, the connection state and the selected node.
///
/// @param choices links that select a NodeWright
/// @param content the view's rendered HTML, in which values are already escaped
/// @param detail the selected node's details; at most one element
record PageFrame(
    List<Banner> banners,
    String connection,
    boolean partial,
    boolean blank,
    List<Tab> tabs,
    List<Link> choices,
    String content,
    List<NodeDetail> detail) {

  record Banner(boolean forbidden, List<String> messages) {}

  record Tab(Link link, int problems) {}

  static PageFrame of(DashboardSnapshot fleet, ViewQuery query) {
    View view = View.of(query);
    List<AttentionItem> problems = AttentionItem.of(fleet, query);
    List<Rollout> ordered = problemsFirst(fleet.rollouts(), problems);
    List<Rollout> selected =
        ordered.stream()
            .filter(each -> query.allows("nodewright", each.name()))
            .sorted(Comparator.comparing(Rollout::finished))
            .limit(view == View.TIMELINE ? 1 : ordered.size())
            .toList();
    Record model =
        switch (view) {
          case OVERVIEW -> Overview.of(fleet, ordered, problems, query);
          case TIMELINE ->
              new Panels<>(
                  fleet.unreadable("nodes", "jobs"),
                  selected.stream().map(each -> Timeline.of(fleet, each, query)).toList());
          case REVISIONS ->
              new Panels<>(
                  fleet.unreadable("controllerrevisions"),
                  selected.stream().map(each -> RevisionTable.of(fleet, each, query)).toList());
          case MAINTENANCE ->
              new Panels<>(fleet.unreadable("maintenancepolicies"), PolicyPanel.all(fleet, query));
          case DRIFT ->
              new Panels<>(
                  fleet.unreadable("nodes"), List.of(DriftTable.of(selected, query, fleet.time())));
        };
    List<Banner> banners = banners(fleet.failures());
    return new PageFrame(
        banners,
        connection(banners),
        !fleet.complete(),
        ordered.isEmpty() && view != View.MAINTENANCE,
        tabs(fleet, problems.size(), query),
        choices(fleet, selected, query),
        Templates.render(view.key(), model),
        view == View.OVERVIEW ? List.of() : NodeDetail.selected(fleet, query));
  }

  /// The model of a view that is a list of panels.
  record Panels<T>(List<String> unreadable, List<T> panels) {}

  /// Sorts by the worst problem. Ties stay in priority order.
  private static List<Rollout> problemsFirst(List<Rollout> rollouts, List<AttentionItem> problems) {
    List<String> names = problems.stream().map(AttentionItem::nodeWright).toList();
    return rollouts.stream()
        .sorted(
            Comparator.comparingInt(
                (Rollout each) ->
                    names.contains(each.name()) ? names.indexOf(each.name()) : names.size()))
        .toList();
  }

  private static List<Tab> tabs(DashboardSnapshot fleet, int problems, ViewQuery query) {
    long drifted =
        fleet.rollouts().stream()
            .flatMap(each -> each.checks().stream())
            .filter(each -> each.state().drifted())
            .map(DriftFinding::node)
            .distinct()
            .count();
    Map<View, Integer> counts = Map.of(View.OVERVIEW, problems, View.DRIFT, (int) drifted);
    return Stream.of(View.values())
        .map(
            each ->
                new Tab(
                    new Link(each.label(), query.in(each).href(), each == View.of(query)),
                    counts.getOrDefault(each, 0)))
        .toList();
  }

  private static List<Link> choices(
      DashboardSnapshot fleet, List<Rollout> selected, ViewQuery query) {
    View view = View.of(query);
    if (view == View.OVERVIEW || view == View.MAINTENANCE) {
      return List.of();
    }
    String shown =
        view == View.TIMELINE && !selected.isEmpty()
            ? selected.getFirst().name()
            : query.get("nodewright");
    return Stream.concat(
            view == View.TIMELINE ? Stream.empty() : Stream.of(""),
            fleet.rollouts().stream().map(Rollout::name))
        .map(
            name ->
                new Link(
                    name.isEmpty() ? "All" : name,
                    query.in(view).with("nodewright", name).href(),
                    name.equals(shown)))
        .toList();
  }

  private static String connection(List<Banner> banners) {
    if (banners.isEmpty()) {
      return "Live";
    }
    return banners.stream().allMatch(Banner::forbidden) ? "Limited access" : "Disconnected";
  }

  private static List<Banner> banners(List<ApiFailure> failures) {
    List<Banner> banners = new ArrayList<>();
    failures.stream()
        .collect(Collectors.groupingBy(ApiFailure::forbidden, TreeMap::new, Collectors.toList()))
        .forEach(
            (forbidden, same) ->
                banners.add(
                    new Banner(
                        forbidden,
                        same.stream()
                            .map(ApiFailure::line)
                            .distinct()
                            .limit(forbidden ? same.size() : 1)
                            .toList())));
    return banners;
  }
}
