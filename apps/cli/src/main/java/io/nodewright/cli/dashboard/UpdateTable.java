package io.nodewright.cli.dashboard;

import io.nodewright.cli.dashboard.ViewQuery.Link;
import io.nodewright.cli.explain.UpdateRow;
import io.nodewright.engine.snapshot.NodeView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The table of `node updates`, with the nodes that need attention first.
record UpdateTable(List<String> headings, Paged<Row> rows) {

  /// @param cells those after the node's name
  record Row(Link link, List<String> cells) {}

  static UpdateTable of(List<Rollout> rollouts, ViewQuery query, Instant now) {
    Predicate<NodeView> search = query.search();
    List<UpdateRow> all = new ArrayList<>();
    for (Rollout rollout : rollouts) {
      UpdateRow.of(rollout.view(), rollout.checks()).stream()
          .filter(
              row ->
                  Stream.ofNullable(rollout.members().get(row.finding().node()))
                      .anyMatch(each -> search.test(each.node())))
          .forEach(all::add);
    }
    all.sort(Comparator.comparing((UpdateRow row) -> row.finding().state()).reversed());
    return new UpdateTable(
        UpdateRow.HEADINGS,
        Paged.of(all, query)
            .map(
                row ->
                    new Row(
                        query.nodeLink(row.finding().node()),
                        row.cells(UpdateRow.FEW_NAMES, now).stream().skip(1).toList())));
  }
}
