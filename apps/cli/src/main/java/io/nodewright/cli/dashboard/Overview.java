package io.nodewright.cli.dashboard;

import io.nodewright.cli.cluster.ApiFailure;
import io.nodewright.cli.dashboard.ViewQuery.Link;
import io.nodewright.engine.revision.RolloutStatus;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The model of the main template.
///
/// @param detail the selected node's details; at most one element
record Overview(
    List<Banner> banners,
    String connection,
    boolean partial,
    boolean blank,
    List<Card> cards,
    NodeMap map,
    List<AttentionItem> attention,
    List<NodeDetail> detail) {

  record Banner(boolean forbidden, List<String> messages) {}

  /// @param phase a label for a rollback, a stop or a wait for approval; otherwise empty
  record Card(
      Link link,
      String priority,
      StatusStyle status,
      boolean deleting,
      String phase,
      long revision,
      String packages,
      int done,
      int total,
      int percent,
      int stuck,
      int drifted,
      List<Segment> segments) {}

  /// One status's part of a progress bar. `start` and `width` are percentages.
  record Segment(StatusStyle status, int count, double start, double width) {}

  static Overview of(DashboardSnapshot fleet, ViewQuery query) {
    List<Rollout> selected =
        fleet.rollouts().stream().filter(each -> query.allows("nodewright", each.name())).toList();
    List<Banner> banners = banners(fleet.failures());
    return new Overview(
        banners,
        connection(banners),
        !fleet.complete(),
        fleet.rollouts().isEmpty(),
        fleet.rollouts().stream().map(each -> card(each, query)).toList(),
        NodeMap.of(selected, query),
        AttentionItem.of(selected, query, fleet.time()),
        query.node().isEmpty() ? List.of() : List.of(NodeDetail.of(fleet, query)));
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

  private static Card card(Rollout rollout, ViewQuery query) {
    NodeWrightView view = rollout.view();
    Map<StatusStyle, Integer> counts =
        StatusStyle.count(rollout.members().values().stream().map(Rollout.Member::status));
    List<Segment> segments = new ArrayList<>();
    int total = rollout.members().size();
    double start = 0;
    for (Map.Entry<StatusStyle, Integer> count : counts.entrySet()) {
      double width = 100.0 * count.getValue() / total;
      segments.add(new Segment(count.getKey(), count.getValue(), start, width));
      start += width;
    }
    int done = counts.getOrDefault(StatusStyle.COMPLETE, 0);
    return new Card(
        query.with("reason", "").toggle("nodewright", view.name(), view.name()),
        Integer.toString(view.spec().priority()),
        StatusStyle.of(view.status().status()),
        view.deleting(),
        phase(view),
        view.status().rollout().revision(),
        view.spec().packages().values().stream()
            .map(spec -> spec.ref().shown())
            .collect(Collectors.joining(", ")),
        done,
        total,
        done * 100 / Math.max(1, total),
        (int) rollout.members().values().stream().filter(Rollout.Member::stuck).count(),
        (int) rollout.members().values().stream().filter(Rollout.Member::drifted).count(),
        segments);
  }

  private static String phase(NodeWrightView view) {
    if (view.rollback().automatic()) {
      return "Rolled back";
    }
    if (view.status().trueCondition(RolloutStatus.STOPPED).isPresent()) {
      return "Stopped";
    }
    if (!view.status().rollout().pendingApproval().isEmpty()) {
      return "Needs approval";
    }
    return view.rollback().active() && view.status().status() != Status.COMPLETE
        ? "Rolling back"
        : "";
  }
}
