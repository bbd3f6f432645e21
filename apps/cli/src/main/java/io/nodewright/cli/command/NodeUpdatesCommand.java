package io.nodewright.cli.command;

import io.nodewright.cli.cluster.OperatorDiscovery;
import io.nodewright.cli.console.OutputFormat;
import io.nodewright.cli.console.Table;
import io.nodewright.cli.explain.Explanation;
import io.nodewright.cli.explain.UpdateRow;
import io.nodewright.cli.nodes.NodePatterns;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.JsonNodeFactory;

@Command(
    name = "updates",
    description = {
      "Show each node's pending and held OS updates, and how long it has needed a reboot.",
      "Inactive programs and kernels still run an old version. -o wide lists more names."
    },
    customSynopsis = "${ROOT-COMMAND-NAME} node updates [node…] [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright node updates",
      "  kubectl nodewright node updates -l pool=gpu -o json"
    })
final class NodeUpdatesCommand implements Callable<Integer> {
  private final Session session;

  @Mixin private SelectorFlag selector = new SelectorFlag();

  @Parameters(arity = "0..*", hidden = true)
  private List<String> patterns = new ArrayList<>();

  NodeUpdatesCommand(Session session) {
    this.session = session;
  }

  @Override
  public Integer call() {
    Instant now = Instant.now();
    List<UpdateRow> rows = rows(now);
    if (session.format().machineReadable()) {
      session.printDocument(
          JsonNodeFactory.instance
              .arrayNode()
              .addAll(rows.stream().map(UpdateRow::document).toList()));
    } else if (rows.isEmpty()) {
      session
          .console()
          .info("No node reports its updates; that needs the os-updates package with a recheck.");
    } else {
      Table table =
          new Table(
              UpdateRow.HEADINGS.stream()
                  .map(each -> each.toUpperCase(Locale.ROOT).replace(' ', '-'))
                  .toList());
      int names = session.format() == OutputFormat.WIDE ? Integer.MAX_VALUE : UpdateRow.FEW_NAMES;
      rows.forEach(row -> table.add(row.cells(names, now)));
      table.print(session.console());
    }
    return 0;
  }

  private List<UpdateRow> rows(Instant now) {
    NodePatterns chosen = new NodePatterns(patterns.isEmpty() ? List.of(".*") : patterns);
    OperatorDiscovery operators = session.operators();
    Explanation cluster =
        Explanation.read(session.api(), operators.namespace(), operators.deployment().orElse(null));
    Set<String> nodes =
        session.matchNodes(
            chosen, selector.given() ? selector.list(session).byName().keySet() : cluster.nodes());
    return cluster.snapshot().nodeWrights().values().stream()
        .flatMap(view -> UpdateRow.of(view, cluster.of(view.name(), now).checks()).stream())
        .filter(row -> nodes.contains(row.finding().node()))
        .sorted(Comparator.comparing(row -> row.finding().node()))
        .toList();
  }
}
