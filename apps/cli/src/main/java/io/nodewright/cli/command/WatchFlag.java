package io.nodewright.cli.command;

import io.nodewright.api.internal.edit.NodeSummary;
import io.nodewright.cli.cluster.NodeClient;
import io.nodewright.cli.cluster.NodeWatch;
import io.nodewright.cli.cluster.Outage;
import io.nodewright.cli.console.ExitException;
import io.nodewright.cli.console.Table;
import io.nodewright.cli.console.UsageFailure;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import picocli.CommandLine.Option;

/// `--watch`: after printing the table, prints each row again when it changes.
final class WatchFlag {

  @Option(
      names = {"-w", "--watch"},
      description = "Keep running and print rows as they change.")
  private boolean watch;

  /// Rejects `--watch` with machine-readable output, which must be a single document.
  void check(Session session) {
    if (watch && session.format().machineReadable()) {
      throw new UsageFailure("--watch needs -o table or -o wide");
    }
  }

  /// Prints the first table and, with `--watch`, then the rows that change.
  ///
  /// @param nodes the list from which the first table was built
  /// @param table builds the table from the current nodes
  void show(
      Session session,
      Table first,
      NodeClient.ListResult nodes,
      Function<Collection<NodeSummary>, Table> table) {
    first.print(session.console());
    if (!watch) {
      return;
    }
    session.console().flush();
    Set<List<String>> shown = new HashSet<>(first.rows());
    new NodeWatch(session.api(), nodes, new Outage(session.console()))
        .follow(
            now -> {
              Table next = table.apply(now);
              session.console().text(next.textOf(row -> !shown.contains(row)));
              if (!session.console().stdoutOpen()) {
                throw new ExitException(0);
              }
              shown.clear();
              shown.addAll(next.rows());
            });
  }
}
