package io.nodewright.cli.command;

import io.nodewright.api.internal.edit.Lookup;
import io.nodewright.api.internal.edit.NodeChange;
import io.nodewright.api.internal.edit.NodeSummary;
import io.nodewright.api.internal.edit.UninstallGuard;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.edit.ChangeReport;
import io.nodewright.cli.edit.NodeWriter;
import java.util.List;

/// Clears a NodeWright's state from nodes. Shared by `reset` and `node reset`.
final class NodeResetRunner {

  private final Session session;
  private final String nodeWright;
  private final Lookup lookup;
  private final UninstallGuard guard;

  NodeResetRunner(Session session, String nodeWright, Lookup lookup, boolean abandon) {
    this.session = session;
    this.nodeWright = nodeWright;
    this.lookup = lookup;
    this.guard = new UninstallGuard(nodeWright, lookup, "", "", abandon);
  }

  /// Validates the targets before anything is written, and returns warnings.
  List<String> check(List<NodeSummary> targets) {
    List<String> warnings = guard.check(targets, Failure::new);
    return switch (lookup) {
      case Lookup.Found _, Lookup.NotFound _ -> warnings;
      case Lookup.Unreadable(String why) ->
          java.util.stream.Stream.concat(
                  java.util.stream.Stream.of(
                      ("could not read nodewright \"%s\": %s; keeping cordon annotations, run the"
                              + " reset again later")
                          .formatted(nodeWright, why)),
                  warnings.stream())
              .toList();
    };
  }

  void run(List<NodeSummary> targets, NodeChange reset, ChangeReport report) {
    NodeWriter.ResultPrinter printer = session.resultPrinter();
    new NodeWriter(session.nodes(), printer, true).run(targets, guard.wrap(reset), report);
    if (!session.dryRun() && !targets.isEmpty()) {
      printer.result(report.summary());
    }
  }
}
