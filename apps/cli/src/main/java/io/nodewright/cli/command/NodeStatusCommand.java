package io.nodewright.cli.command;

import io.nodewright.api.internal.edit.NodeSummary;
import io.nodewright.cli.cluster.NodeClient;
import io.nodewright.cli.cluster.NodeWrightClient;
import io.nodewright.cli.nodes.NodePatterns;
import io.nodewright.cli.nodes.NodeRows;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "status",
    description = {
      "Show node status per NodeWright, or per package with -o wide.",
      "Give node names, or regular expressions that match a whole name."
    },
    customSynopsis = "${ROOT-COMMAND-NAME} node status [node…] [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright node status",
      "  kubectl nodewright node status 'gpu[12]' -o wide"
    })
final class NodeStatusCommand implements SupportsNameOutput {

  private final Session session;
  @Mixin private NodeWrightFlag nodeWright = new NodeWrightFlag();
  @Mixin private WatchFlag watch = new WatchFlag();

  @Mixin private SelectorFlag selector = new SelectorFlag();

  @Parameters(arity = "0..*", hidden = true)
  private List<String> patterns = new ArrayList<>();

  NodeStatusCommand(Session session) {
    this.session = session;
  }

  @Override
  public Integer call() {
    NodePatterns chosen = new NodePatterns(patterns);
    String only = nodeWright.value(session.console());
    watch.check(session);
    session.api(); // connect before a second thread uses the session
    BackgroundTask<SortedMap<String, NodeWrightView>> known =
        new BackgroundTask<>(() -> known(only));
    NodeClient.ListResult nodes = selector.list(session);
    if (!only.isEmpty()
        && known.get().isEmpty()
        && nodes.byName().values().stream().noneMatch(node -> node.hasStateOf(only))) {
      throw NodeWrightClient.missing(only);
    }
    session.matchNodes(chosen, nodes.byName().keySet());
    NodeRows rows = rows(chosen, nodes.byName().values(), known.get(), only);
    rows.warnings().forEach(session.console()::warning);
    switch (session.format()) {
      case TABLE ->
          watch.show(
              session, rows.status(), nodes, now -> rows(chosen, now, known(only), only).status());
      case WIDE ->
          watch.show(
              session,
              rows.packages(),
              nodes,
              now -> rows(chosen, now, known(only), only).packages());
      case JSON, YAML -> session.printDocument(rows.statusDocument());
      case NAME -> SupportsNameOutput.printNames(session, rows.statusDocument());
    }
    return 0;
  }

  private NodeRows rows(
      NodePatterns chosen,
      Collection<NodeSummary> nodes,
      Map<String, NodeWrightView> known,
      String only) {
    SortedMap<String, NodeSummary> byName = new TreeMap<>();
    nodes.forEach(node -> byName.put(node.name(), node));
    if (!patterns.isEmpty()) {
      Set<String> names = chosen.choose(byName.keySet()).names();
      byName.keySet().retainAll(names);
    }
    return NodeRows.of(byName.values(), known, only);
  }

  private SortedMap<String, NodeWrightView> known(String only) {
    if (only.isEmpty()) {
      return session.nodeWrights().list();
    }
    SortedMap<String, NodeWrightView> one = new TreeMap<>();
    session.nodeWrights().find(only).ifPresent(view -> one.put(only, view));
    return one;
  }
}
