package io.nodewright.cli.dashboard;

import io.nodewright.cli.dashboard.ViewQuery.Link;
import io.nodewright.engine.revision.RolloutStatus;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The progress of one NodeWright.
///
/// @param phase a label for a rollback, a stop or a wait for approval; otherwise empty
record RolloutCard(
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
    String timeLeft,
    List<Segment> segments) {

  /// One status's part of a progress bar. `start` and `width` are percentages.
  record Segment(StatusStyle status, int count, double start, double width) {}

  static RolloutCard of(Rollout rollout, ViewQuery query) {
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
    return new RolloutCard(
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
        rollout.timeLeft(),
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
