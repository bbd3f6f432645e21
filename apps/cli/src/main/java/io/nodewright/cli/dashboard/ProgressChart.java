package io.nodewright.cli.dashboard;

import io.nodewright.cli.console.DurationText;
import io.nodewright.engine.revision.NodeRun;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/// How many nodes had started and completed a revision over time. The chart's size does not depend
/// on the number of nodes.
///
/// @param started the points of an SVG polygon in a 100 by 100 square; `completed` has the same
///   form
/// @param scale the node count at the top of the y-axis
record ProgressChart(
    String started,
    String completed,
    int scale,
    List<TimeAxis.Tick> ticks,
    DisplayTime began,
    List<Median> medians) {

  record Median(String label, String value) {}

  /// @param runs not empty
  static ProgressChart of(List<NodeRun> runs, int nodes, Instant now) {
    List<Instant> starts = runs.stream().map(NodeRun::started).toList();
    List<NodeRun> done =
        runs.stream().filter(run -> run.result() == NodeRun.Result.COMPLETE).toList();
    Instant first = Collections.min(starts);
    Instant last =
        Collections.max(runs.stream().map(run -> run.running() ? now : run.updated()).toList());
    // Without a margin, the last nodes to complete would have no width.
    Instant margin = last.plus(Duration.between(first, last).dividedBy(10));
    TimeAxis axis = new TimeAxis(first, Collections.min(List.of(margin, now)));
    return new ProgressChart(
        area(starts, axis, nodes),
        area(done.stream().map(NodeRun::updated).toList(), axis, nodes),
        nodes,
        axis.ticks(),
        DisplayTime.of(axis.from(), now),
        done.isEmpty()
            ? List.of()
            : List.of(
                median("per node", done, run -> Duration.between(run.started(), run.updated())),
                median("drain", done, NodeRun::drain),
                median("stages", done, NodeRun::stages),
                median("interrupt", done, NodeRun::interrupt)));
  }

  private static Median median(String label, List<NodeRun> runs, Function<NodeRun, Duration> part) {
    return new Median(
        label, DurationText.text(runs.stream().map(part).sorted().toList().get(runs.size() / 2)));
  }

  private static String area(List<Instant> times, TimeAxis axis, int nodes) {
    SortedMap<Double, Integer> steps = new TreeMap<>(Map.of(100.0, 0));
    times.forEach(time -> steps.merge(Math.floor(axis.percent(time) * 4) / 4, 1, Integer::sum));
    StringBuilder points = new StringBuilder();
    double y = 100;
    for (Map.Entry<Double, Integer> step : steps.entrySet()) {
      double next = y - 100.0 * step.getValue() / nodes;
      points.append(
          String.format(Locale.ROOT, "%1$.2f,%2$.1f %1$.2f,%3$.1f ", step.getKey(), y, next));
      y = next;
    }
    return points + "100,100";
  }
}
