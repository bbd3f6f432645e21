package io.nodewright.cli.command;

import io.nodewright.api.internal.edit.NodeSummary;
import io.nodewright.cli.cluster.NodeClient;
import io.nodewright.cli.console.OutputFormat;
import io.nodewright.cli.nodes.NodePatterns;
import io.nodewright.cli.nodes.PackageRows;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "status",
    description = "Show a package's stage and state on each node.",
    customSynopsis =
        "${ROOT-COMMAND-NAME} package status <package> --nodewright <nodewright> [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright package status grub --nodewright kernel-tune -o wide",
      "  kubectl nodewright package status grub --nodewright kernel-tune --node 'gpu.*'"
    })
final class PackageStatusCommand implements SupportsNameOutput {

  private final Session session;
  @Mixin private NodeWrightFlag nodeWright = new NodeWrightFlag();
  @Mixin private WatchFlag watch = new WatchFlag();

  @Option(
      names = "--node",
      split = ",",
      paramLabel = "<pattern>",
      description = "Only these nodes; repeatable.")
  private List<String> patterns = new ArrayList<>();

  @Mixin private SelectorFlag selector = new SelectorFlag();

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  PackageStatusCommand(Session session) {
    this.session = session;
  }

  @Override
  public Integer call() {
    String packageName = Session.requireArguments(arguments, 1).getFirst();
    NodePatterns chosen = new NodePatterns(patterns);
    String name = nodeWright.required(session.console());
    watch.check(session);
    NodeWrightView view = session.nodeWrights().get(name);
    NodeClient.ListResult nodes = selector.list(session);
    session.matchNodes(chosen, nodes.byName().keySet());
    PackageRows rows = rows(chosen, nodes.byName().values(), name, packageName);
    rows.warnings().forEach(session.console()::warning);
    if (!view.spec().packages().containsKey(packageName)) {
      if (rows.table(false).isEmpty()) {
        session.markIncomplete();
      }
      session
          .console()
          .note("package \"%s\" is not in nodewright \"%s\"".formatted(packageName, name));
    }
    switch (session.format()) {
      case TABLE, WIDE -> {
        boolean wide = session.format() == OutputFormat.WIDE;
        watch.show(
            session,
            rows.table(wide),
            nodes,
            now -> rows(chosen, now, name, packageName).table(wide));
      }
      case JSON, YAML -> session.printDocument(rows.document());
      case NAME -> SupportsNameOutput.printNames(session, rows.document());
    }
    if (!patterns.isEmpty() && !rows.nodesWithoutEntry().isEmpty()) {
      session
          .console()
          .info(
              "no entry for package \"%s\" on: %s"
                  .formatted(packageName, String.join(", ", rows.nodesWithoutEntry())));
    }
    return 0;
  }

  private PackageRows rows(
      NodePatterns chosen, Collection<NodeSummary> nodes, String nodeWright, String packageName) {
    SortedMap<String, NodeSummary> byName = new TreeMap<>();
    nodes.forEach(node -> byName.put(node.name(), node));
    if (!patterns.isEmpty()) {
      Set<String> names = chosen.choose(byName.keySet()).names();
      byName.keySet().retainAll(names);
    }
    return new PackageRows(byName.values(), nodeWright, packageName);
  }
}
