package io.nodewright.cli.command;

import io.nodewright.cli.cluster.SeenNode;
import io.nodewright.cli.edit.IgnoreLabel;
import io.nodewright.cli.edit.NodeWriter;
import io.nodewright.cli.edit.Report;
import io.nodewright.cli.nodes.NodePatterns;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// The `node ignore` and `node unignore` commands.
abstract class IgnoreCommand implements Callable<Integer> {

  private final Session session;
  private final String word;
  private final IgnoreLabel change;

  @Mixin private SelectorFlag selector = new SelectorFlag();

  @Parameters(arity = "0..*", hidden = true)
  private List<String> patterns = new ArrayList<>();

  IgnoreCommand(Session session, String word, IgnoreLabel change) {
    this.session = session;
    this.word = word;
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
    List<SeenNode> targets = selector.targets(session, chosen);
    Report report = new Report();
    NodeWriter.Told telling = session.telling();
    new NodeWriter(session.nodes(), telling, false).run(targets, change, report);
    if (!session.dryRun()) {
      telling.result(report.summary());
    }
    session.conclude(report, word, "");
    return 0;
  }
}
