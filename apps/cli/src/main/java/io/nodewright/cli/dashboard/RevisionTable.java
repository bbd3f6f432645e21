package io.nodewright.cli.dashboard;

import io.nodewright.cli.console.DurationText;
import io.nodewright.cli.rollout.RevisionRows;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.revision.RevisionState;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.revision.Revisions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The revisions of one NodeWright, latest rollout first.
record RevisionTable(String nodeWright, List<Row> rows, List<RolloutCommands.Suggestion> commands) {

  /// @param timeline the URL of the revision's timeline
  /// @param took how long the revision's rollout took; empty while it is in progress
  record Row(
      long number,
      boolean current,
      String timeline,
      String result,
      DisplayTime started,
      String took,
      int nodes,
      int failed,
      List<String> changes,
      String cause) {}

  static RevisionTable of(DashboardSnapshot fleet, Rollout rollout, ViewQuery query) {
    Revisions revisions = fleet.snapshot().revisionsOf(rollout.view());
    RevisionRows history =
        new RevisionRows(
            rollout.view(),
            revisions,
            rollout.members().values().stream().map(rollout::historyOf).toList());
    ViewQuery timeline = query.in(View.TIMELINE).with("nodewright", rollout.name());
    List<Row> rows = new ArrayList<>();
    for (RevisionView revision : revisions.all()) {
      RevisionRows.Row row = history.row(revision);
      RevisionState state = revision.state();
      List<String> changes =
          revisions.all().stream()
              .filter(each -> each.number() < revision.number())
              .max(Comparator.comparingLong(RevisionView::number))
              .map(previous -> changes(previous.packages(), revision.packages()))
              .orElse(row.packages());
      rows.add(
          new Row(
              row.revision(),
              row.current(),
              timeline.with("revision", Long.toString(row.revision())).href(),
              row.result(),
              DisplayTime.of(state.started(), fleet.time()),
              row.ended().isEmpty()
                  ? ""
                  : DurationText.text(Duration.between(state.started(), state.ended())),
              row.nodes(),
              row.failedNodes(),
              changes,
              rollout.masker().mask(row.cause())));
    }
    return new RevisionTable(rollout.name(), rows, rollout.commands().all());
  }

  /// Names what changed, without the values of `env` and `configMap` that a diff would show.
  private static List<String> changes(
      Map<String, PackageSpec> before, Map<String, PackageSpec> after) {
    List<String> changes = new ArrayList<>();
    after.forEach(
        (name, spec) -> {
          PackageSpec old = before.get(name);
          if (old == null) {
            changes.add(spec.ref().shown() + " added");
          } else if (!old.equals(spec)) {
            changes.add(name + ": " + difference(old, spec));
          }
        });
    before.keySet().stream()
        .filter(name -> !after.containsKey(name))
        .forEach(name -> changes.add(name + " removed"));
    return changes;
  }

  private static String difference(PackageSpec old, PackageSpec spec) {
    PackageSpec rest =
        old.toBuilder().ref(spec.ref()).env(spec.env()).build().withConfigMap(spec.configMap());
    return Stream.of(
            old.ref().equals(spec.ref()) ? "" : old.ref().version() + " → " + spec.ref().version(),
            old.configMap().equals(spec.configMap()) ? "" : "configMap changed",
            old.env().equals(spec.env()) ? "" : "env changed",
            rest.equals(spec) ? "" : "settings changed")
        .filter(each -> !each.isEmpty())
        .collect(Collectors.joining(", "));
  }
}
