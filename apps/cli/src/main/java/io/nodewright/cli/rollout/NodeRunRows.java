package io.nodewright.cli.rollout;

import io.nodewright.api.value.Times;
import io.nodewright.cli.console.DurationText;
import io.nodewright.cli.console.Table;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.revision.NodeHistory;
import io.nodewright.engine.revision.NodeRun;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.revision.Revisions;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The output of `rollout history --node`: one row for each time that a revision ran on the node.
public final class NodeRunRows {
  private NodeRunRows() {}

  /// One run. Component names are the keys of the JSON output.
  ///
  /// @param revision 0 if the revision is no longer stored
  /// @param ended empty while it is in progress
  /// @param stages the stages that started, keyed by `package:version`
  public record Row(
      long revision,
      String id,
      String started,
      String ended,
      String result,
      long drainSeconds,
      long stageSeconds,
      long interruptSeconds,
      Map<String, List<String>> stages) {}

  public static List<Row> rows(NodeHistory history, Revisions revisions) {
    return history.runs().stream().map(run -> row(run, revisions)).toList();
  }

  private static Row row(NodeRun run, Revisions revisions) {
    Map<String, List<String>> stages = new LinkedHashMap<>();
    run.packages()
        .forEach(
            each ->
                stages.put(each.ref().shown(), each.stages().stream().map(Stage::word).toList()));
    return new Row(
        revisions.find(run.revisionId()).map(RevisionView::number).orElse(0L),
        run.revisionId(),
        Times.text(run.started()),
        run.running() ? "" : Times.text(run.updated()),
        run.failing() ? "Failed" : run.result().word(),
        run.drain().toSeconds(),
        run.stages().toSeconds(),
        run.interrupt().toSeconds(),
        stages);
  }

  public static Table table(List<Row> rows) {
    Table table =
        new Table(List.of("REVISION", "STARTED", "RESULT", "DRAIN", "STAGES", "INTERRUPT", "RAN"));
    for (Row row : rows) {
      String ran =
          row.stages().entrySet().stream()
              .map(each -> each.getKey() + " " + String.join(",", each.getValue()))
              .collect(Collectors.joining("; "));
      boolean interrupted =
          row.stages().values().stream()
              .flatMap(List::stream)
              .anyMatch(stage -> Stage.of(stage).filter(Stage::isInterrupt).isPresent());
      table.add(
          List.of(
              row.revision() == 0 ? row.id() : Long.toString(row.revision()),
              row.started(),
              row.result(),
              time(row.drainSeconds(), interrupted),
              time(row.stageSeconds(), !ran.isEmpty()),
              time(row.interruptSeconds(), interrupted),
              ran));
    }
    return table;
  }

  private static String time(long seconds, boolean happened) {
    return happened || seconds > 0 ? DurationText.text(Duration.ofSeconds(seconds)) : "";
  }
}
