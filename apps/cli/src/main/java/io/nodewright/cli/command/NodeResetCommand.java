package io.nodewright.cli.command;

import io.nodewright.api.internal.edit.Lookup;
import io.nodewright.api.internal.edit.NodeOrderEdit;
import io.nodewright.api.internal.edit.NodeReset;
import io.nodewright.api.internal.edit.NodeSummary;
import io.nodewright.cli.cluster.NodeWrightClient;
import io.nodewright.cli.edit.ChangeReport;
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
  @Mixin private AbandonUninstallFlag abandon = new AbandonUninstallFlag();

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
    List<NodeSummary> targets = selector.targets(session, chosen);
    Lookup lookup = session.nodeWrights().lookUp(name);
    NodeResetRunner resets = new NodeResetRunner(session, name, lookup, abandon.given());
    NodeReset reset = new NodeReset(name, lookup);
    List<NodeSummary> changing = targets.stream().filter(reset::appliesTo).toList();
    if (changing.isEmpty() && lookup instanceof Lookup.NotFound) {
      throw NodeWrightClient.missing(name);
    }
    resets.check(changing).forEach(session.console()::warning);
    if (!session.dryRun() && !changing.isEmpty()) {
      session.preview(
          List.of(
              "This will reset NodeWright \"%s\" on %s"
                  .formatted(
                      name, NodeNames.counted(changing.stream().map(NodeSummary::name).toList()))));
      session.confirm(confirm.given());
    }
    ChangeReport report = new ChangeReport();
    resets.run(targets, NodeOrderEdit.keeping(name, reset), report);
    session.finish(report, "node reset", name);
    return 0;
  }
}
