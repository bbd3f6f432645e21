package io.nodewright.cli.dashboard;

import io.nodewright.cli.console.DurationText;
import io.nodewright.cli.dashboard.ViewQuery.Link;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.revision.NodeHistory;
import io.nodewright.engine.revision.NodeRun;
import io.nodewright.engine.revision.RevisionId;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.revision.Revisions;
import io.nodewright.engine.snapshot.NodeView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// When each node ran one revision of a NodeWright, and how long its stages took.
///
/// @param revision its number; empty if unknown
/// @param chart empty if no node has a run; otherwise one element
record Timeline(
    String nodeWright,
    String revision,
    int reached,
    int total,
    List<ProgressChart> chart,
    List<Link> filters,
    List<TimeAxis.Tick> ticks,
    Paged<Row> rows) {

  /// The minimum width of a bar, in percent, so that a short stage stays visible.
  private static final double MIN_WIDTH = 0.4;

  record Row(
      Link link, StatusStyle status, boolean stuck, String state, String took, List<Bar> bars) {}

  /// `start` and `width` are percentages.
  record Bar(String kind, String title, double start, double width) {
    /// The title or else the kind, whichever fits inside the bar at a typical window size; empty if
    /// neither does.
    String caption() {
      return Stream.of(title, kind)
          .filter(text -> !kind.equals("run") && width > 1 + 0.55 * text.length())
          .findFirst()
          .orElse("");
    }
  }

  private record MemberRun(Rollout.Member member, NodeRun run, Instant end) {
    boolean stuck() {
      return run.failing() || (run.running() && member.stuck());
    }

    StatusStyle status() {
      return switch (run.result()) {
        case RUNNING -> member.status();
        case COMPLETE -> StatusStyle.COMPLETE;
        case SUPERSEDED -> run.failed() ? StatusStyle.ERRORING : StatusStyle.UNKNOWN;
      };
    }
  }

  /// Stuck nodes, then those that have been running longest, then the latest to finish.
  private static final Comparator<MemberRun> ORDER =
      Comparator.comparing(MemberRun::stuck)
          .thenComparing(MemberRun::end)
          .reversed()
          .thenComparing(lane -> lane.run().started());

  static Timeline of(DashboardSnapshot fleet, Rollout rollout, ViewQuery query) {
    Revisions revisions = fleet.snapshot().revisionsOf(rollout.view());
    String asked = query.get("revision");
    String id =
        asked.isEmpty()
            ? RevisionId.of(rollout.view().spec().packages())
            : revisions.all().stream()
                .filter(each -> asked.equals(Long.toString(each.number())))
                .map(RevisionView::id)
                .findFirst()
                .orElse("");
    Instant since =
        revisions.find(id).map(RevisionView::state).map(revisions::runsSince).orElse(Instant.EPOCH);
    Predicate<NodeView> search = query.search();
    List<Rollout.Member> members =
        rollout.members().values().stream().filter(each -> search.test(each.node())).toList();
    List<MemberRun> lanes = new ArrayList<>();
    for (Rollout.Member member : members) {
      NodeHistory history = rollout.historyOf(member);
      // Unless a revision was requested, also show nodes that are still running an earlier one.
      Optional<NodeRun> found =
          asked.isEmpty() && history.last().running()
              ? Optional.of(history.last())
              : history.find(id, since);
      found.ifPresent(
          run ->
              lanes.add(new MemberRun(member, run, run.running() ? fleet.time() : run.updated())));
    }
    Paged<MemberRun> page =
        Paged.of(
            lanes.stream()
                .filter(lane -> query.allows("status", lane.status().key()))
                .sorted(ORDER)
                .toList(),
            query);
    TimeAxis axis = axis(page.items());
    return new Timeline(
        rollout.name(),
        revisions.find(id).map(each -> Long.toString(each.number())).orElse(asked),
        lanes.size(),
        members.size(),
        lanes.isEmpty()
            ? List.of()
            : List.of(
                ProgressChart.of(
                    lanes.stream().map(MemberRun::run).toList(), members.size(), fleet.time())),
        filters(lanes, query.with("page", "")),
        axis.ticks(),
        page.map(lane -> row(lane, bars(fleet, rollout.name(), lane, axis), query)));
  }

  private static List<Link> filters(List<MemberRun> lanes, ViewQuery query) {
    List<Link> links = new ArrayList<>(List.of(query.toggle("status", "", "All")));
    StatusStyle.count(lanes.stream().map(MemberRun::status))
        .forEach(
            (status, count) ->
                links.add(
                    query.toggle(
                        "status",
                        status.key(),
                        String.format(Locale.ROOT, "%s %,d", status.label(), count))));
    return links;
  }

  /// The time axis for these runs. It may omit the start of nodes that have been stuck for a long
  /// time, because including it would shrink all other bars.
  private static TimeAxis axis(List<MemberRun> lanes) {
    Instant to =
        lanes.stream().map(MemberRun::end).max(Comparator.naturalOrder()).orElse(Instant.EPOCH);
    Instant first = firstStart(lanes.stream()).orElse(to);
    Instant healthy = firstStart(lanes.stream().filter(lane -> !lane.stuck())).orElse(first);
    return new TimeAxis(
        Collections.max(List.of(first, healthy.minus(Duration.between(healthy, to).dividedBy(4)))),
        to);
  }

  private static Optional<Instant> firstStart(Stream<MemberRun> lanes) {
    return lanes.map(lane -> lane.run().started()).min(Comparator.naturalOrder());
  }

  private static Row row(MemberRun lane, List<Bar> bars, ViewQuery query) {
    NodeRun run = lane.run();
    String result = run.failing() ? "Failed" : run.result().word();
    return new Row(
        query.nodeLink(lane.member().node().name()),
        lane.status(),
        lane.stuck(),
        run.running() ? lane.member().reasonWords().findFirst().orElse(result) : result,
        DurationText.text(Duration.between(run.started(), lane.end())),
        bars);
  }

  private static List<Bar> bars(
      DashboardSnapshot fleet, String nodeWright, MemberRun lane, TimeAxis axis) {
    NodeView node = lane.member().node();
    List<JobFacts> jobs =
        fleet.snapshot().jobsOn(node.name()).stream()
            .filter(job -> job.key().nodeWright().equals(nodeWright))
            .toList();
    return Stream.concat(
            Stream.of(new RunSpan("run", "whole run", lane.run().started(), lane.end())),
            RunSpan.of(lane.run(), jobs, node.record(nodeWright), fleet.time()).stream())
        .map(span -> bar(span, axis))
        .toList();
  }

  private static Bar bar(RunSpan span, TimeAxis axis) {
    double start = Math.min(axis.percent(span.from()), 100 - MIN_WIDTH);
    return new Bar(
        span.kind(),
        span.label() + ": " + DurationText.text(Duration.between(span.from(), span.to())),
        start,
        Math.max(MIN_WIDTH, axis.percent(span.to()) - start));
  }
}
