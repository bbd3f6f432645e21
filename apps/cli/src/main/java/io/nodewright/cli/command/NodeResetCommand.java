package io.nodewright.cli.command;

import io.nodewright.cli.cluster.NodeWrights;
import io.nodewright.cli.cluster.NodeWrights.Look;
import io.nodewright.cli.cluster.SeenNode;
import io.nodewright.cli.edit.OrderEdit;
import io.nodewright.cli.edit.Report;
import io.nodewright.cli.edit.Reset;
import io.nodewright.cli.nodes.NodePatterns;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "reset",
    description = {
      "Clear a NodeWright's state on some nodes, so that its packages run again.",
      "The batch state and node order are kept."
    },
    customSynopsis = "${ROOT-COMMAND-NAME} node reset <node…> --nodewright <nodewright> [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright node reset gpu2 --nodewright kernel-tune",
      "  kubectl nodewright node reset 'gpu.*' --nodewright kernel-tune --dry-run"
    })
final class NodeResetCommand implements Callable<Integer> {

  private final Session session;
  @Mixin private NodeWrightFlag nodeWright = new NodeWrightFlag();
  @Mixin private ConfirmFlag confirm = new ConfirmFlag();
  @Mixin private AbandonFlag abandon = new AbandonFlag();

  @Mixin private SelectorFlag selector = new SelectorFlag();

  @Parameters(arity = "0..*", hidden = true)
  private List<String> patterns = new ArrayList<>();

  NodeResetCommand(Session session) {
    this.session = session;
  }

  @Override
  public Integer call() {
    NodePatterns chosen = selector.patterns(patterns);
    String name = nodeWright.required(session.console());
    List<SeenNode> targets = selector.targets(session, chosen);
    Look look = session.nodeWrights().look(name);
    NodeResets resets = new NodeResets(session, name, look, abandon.given());
    Reset reset = new Reset(name, look);
    List<SeenNode> changing = targets.stream().filter(reset::concerns).toList();
    if (changing.isEmpty() && look instanceof Look.Gone) {
      throw NodeWrights.missing(name);
    }
    resets.check(changing).forEach(session.console()::warning);
    if (!session.dryRun() && !changing.isEmpty()) {
      session.preview(
          List.of(
              "This will reset NodeWright \"%s\" on %s"
                  .formatted(
                      name, NodeNames.counted(changing.stream().map(SeenNode::name).toList()))));
      session.confirm(confirm.given());
    }
    Report report = new Report();
    resets.run(targets, OrderEdit.keeping(name, reset), report);
    session.conclude(report, "node reset", name);
    return 0;
  }
}
