package io.nodewright.cli.rollout;

import io.nodewright.api.value.Times;
import io.nodewright.cli.console.DurationText;
import io.nodewright.cli.console.Table;
import io.nodewright.engine.revision.NodeHistory;
import io.nodewright.engine.revision.NodeRun;
import io.nodewright.engine.revision.RevisionState;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.revision.Revisions;
import io.nodewright.engine.revision.RolloutStatus;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/// The output of `rollout history`: one row for each revision.
public final class RevisionRows {
  private final NodeWrightView nodeWright;
  private final Revisions revisions;
  private final Collection<NodeHistory> histories;

  /// @param histories the nodes' runs, if any revision [#needsHistories]
  public RevisionRows(
      NodeWrightView nodeWright, Revisions revisions, Collection<NodeHistory> histories) {
    this.nodeWright = nodeWright;
    this.revisions = revisions;
    this.histories = histories;
  }

  /// One revision. Component names are the keys of the JSON output.
  ///
  /// @param current whether it is the revision in effect
  /// @param ended empty while it is in progress
  /// @param nodes how many nodes it has reached
  /// @param cause why the operator rolled it back; otherwise empty
  public record Row(
      long revision,
      String id,
      boolean current,
      String started,
      String ended,
      String result,
      int nodes,
      int failedNodes,
      List<String> packages,
      String approved,
      String cause) {}

  /// Whether the stored counts can be too low. They are stored when a rollout ends, and the nodes
  /// of an abandoned one record their results after that.
  public static boolean needsHistories(RevisionView revision) {
    return revision.state().result() != RevisionState.Result.COMPLETE;
  }

  /// All revisions, by number.
  public List<Row> rows() {
    return revisions.all().stream()
        .sorted(Comparator.comparingLong(RevisionView::number))
        .map(this::row)
        .toList();
  }

  public Row row(RevisionView revision) {
    RevisionState state = revision.state();
    boolean open = state.result() == RevisionState.Result.PROGRESSING;
    List<NodeRun> runs =
        needsHistories(revision) ? revisions.runs(revision, histories.stream()) : List.of();
    return new Row(
        revision.number(),
        revision.id(),
        revision.id().equals(nodeWright.status().rollout().revisionId()),
        Times.text(state.started()),
        open ? "" : Times.text(state.ended()),
        result(state),
        Math.max(runs.size(), state.nodes()),
        Math.max((int) runs.stream().filter(NodeRun::failing).count(), state.failedNodes()),
        revision.packages().values().stream().map(spec -> spec.ref().shown()).toList(),
        state.approved(),
        state.cause());
  }

  private String result(RevisionState state) {
    if (state.result() == RevisionState.Result.PROGRESSING) {
      if (nodeWright.status().trueCondition(RolloutStatus.STOPPED).isPresent()) {
        return "Stopped";
      }
      if (!nodeWright.status().rollout().pendingApproval().isEmpty()) {
        return RolloutStatus.AWAITING_APPROVAL;
      }
    }
    return state.result().word();
  }

  public static Table table(List<Row> rows, boolean wide) {
    List<String> headings =
        List.of(
            "REVISION", "STARTED", "TOOK", "RESULT", "NODES", "FAILED", "PACKAGES", "ID", "CAUSE");
    int columns = wide ? headings.size() : headings.indexOf("ID");
    Table table = new Table(headings.subList(0, columns));
    for (Row row : rows) {
      String took =
          row.ended().isEmpty()
              ? ""
              : DurationText.text(
                  Duration.between(Instant.parse(row.started()), Instant.parse(row.ended())));
      table.add(
          List.of(
                  row.revision() + (row.current() ? " (current)" : ""),
                  row.started(),
                  took,
                  row.result(),
                  Integer.toString(row.nodes()),
                  Integer.toString(row.failedNodes()),
                  String.join(",", row.packages()),
                  row.id(),
                  row.cause())
              .subList(0, columns));
    }
    return table;
  }
}
