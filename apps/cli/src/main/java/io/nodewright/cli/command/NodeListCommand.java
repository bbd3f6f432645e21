package io.nodewright.cli.command;

import io.nodewright.cli.cluster.NodeClient;
import io.nodewright.cli.nodes.NodeRows;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "list",
    description = "List the nodes that a NodeWright selects or has state on.",
    customSynopsis = "${ROOT-COMMAND-NAME} node list --nodewright <nodewright> [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright node list --nodewright kernel-tune",
      "  kubectl nodewright node list --nodewright kernel-tune -o wide --watch"
    })
final class NodeListCommand implements SupportsNameOutput {

  private final Session session;
  @Mixin private NodeWrightFlag nodeWright = new NodeWrightFlag();
  @Mixin private WatchFlag watch = new WatchFlag();

  @Mixin private SelectorFlag selector = new SelectorFlag();

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  NodeListCommand(Session session) {
    this.session = session;
  }

  @Override
  public Integer call() {
    Session.requireArguments(arguments, 0);
    String name = nodeWright.required(session.console());
    watch.check(session);
    NodeWrightView view = session.nodeWrights().get(name);
    NodeClient.ListResult nodes = selector.list(session);
    NodeRows rows = NodeRows.ofMembers(view, nodes.byName().values());
    rows.warnings().forEach(session.console()::warning);
    switch (session.format()) {
      case TABLE, WIDE -> {
        boolean wide = session.format() == io.nodewright.cli.console.OutputFormat.WIDE;
        watch.show(
            session,
            rows.list(wide),
            nodes,
            now -> NodeRows.ofMembers(session.nodeWrights().get(name), now).list(wide));
      }
      case JSON, YAML -> session.printDocument(rows.listDocument(name));
      case NAME -> SupportsNameOutput.printNames(session, rows.listDocument(name));
    }
    return 0;
  }
}
