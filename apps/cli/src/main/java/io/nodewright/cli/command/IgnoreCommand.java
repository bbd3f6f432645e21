package io.nodewright.cli.command;

import io.nodewright.api.internal.edit.NodeSummary;
import io.nodewright.cli.edit.ChangeReport;
import io.nodewright.cli.edit.IgnoreLabel;
import io.nodewright.cli.edit.NodeWriter;
import io.nodewright.cli.nodes.NodePatterns;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

abstract class IgnoreCommand implements Callable<Integer> {

  private final Session session;
  private final String commandName;
  private final IgnoreLabel change;

  @Mixin private SelectorFlag selector = new SelectorFlag();

  @Parameters(arity = "0..*", hidden = true)
  private List<String> patterns = new ArrayList<>();

  IgnoreCommand(Session session, String commandName, IgnoreLabel change) {
    this.session = session;
    this.commandName = commandName;
    this.change = change;
  }

  @Command(
      name = "ignore",
      description = {"Exclude nodes from all rollouts. Running Jobs finish and cordons remain."},
      customSynopsis = "${ROOT-COMMAND-NAME} node ignore <node…> [flags]",
      footer = {
        "",
        "Examples:",
        "  kubectl nodewright node ignore gpu2",
        "  kubectl nodewright node ignore 'gpu[0-9]+' --dry-run"
      })
  static final class Ignore extends IgnoreCommand {
    Ignore(Session session) {
      super(session, "node ignore", new IgnoreLabel(true));
    }
  }

  @Command(
      name = "unignore",
      description = "Include ignored nodes in rollouts again.",
      customSynopsis = "${ROOT-COMMAND-NAME} node unignore <node…> [flags]",
      footer = {
        "",
        "Examples:",
        "  kubectl nodewright node unignore gpu2",
        "  kubectl nodewright node unignore gpu1 gpu2"
      })
  static final class Unignore extends IgnoreCommand {
    Unignore(Session session) {
      super(session, "node unignore", new IgnoreLabel(false));
    }
  }

  @Override
  public Integer call() {
    NodePatterns chosen = selector.patterns(patterns);
    List<NodeSummary> targets = selector.targets(session, chosen);
    ChangeReport report = new ChangeReport();
    NodeWriter.ResultPrinter printer = session.resultPrinter();
    new NodeWriter(session.nodes(), printer, false).run(targets, change, report);
    if (!session.dryRun()) {
      printer.result(report.summary());
    }
    session.finish(report, commandName, "");
    return 0;
  }
}
