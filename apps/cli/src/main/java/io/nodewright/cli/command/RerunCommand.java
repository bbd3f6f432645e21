package io.nodewright.cli.command;

import io.nodewright.api.internal.edit.Lookup;
import io.nodewright.api.internal.edit.NodeChange;
import io.nodewright.api.internal.edit.NodeOrderEdit;
import io.nodewright.api.internal.edit.NodeSummary;
import io.nodewright.api.internal.edit.PackageStageRewind;
import io.nodewright.api.internal.edit.PackageStateRemoval;
import io.nodewright.api.internal.edit.PlannedEdit;
import io.nodewright.api.internal.edit.UninstallGuard;
import io.nodewright.cli.cluster.NodeWrightClient;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.console.UsageFailure;
import io.nodewright.cli.edit.ChangeReport;
import io.nodewright.cli.edit.NodeWriter;
import io.nodewright.cli.nodes.NodePatterns;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "rerun",
    description = {
      "Rerun a package on some nodes.",
      "The new Jobs use the current timeout and retry settings."
    },
    customSynopsis =
        "${ROOT-COMMAND-NAME} package rerun <package> --nodewright <nodewright> --node <pattern>"
            + " [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright package rerun grub --nodewright kernel-tune --node gpu2",
      "  kubectl nodewright package rerun grub --nodewright kernel-tune --node gpu2 --stage config -y"
    })
final class RerunCommand implements Callable<Integer> {

  private static final List<Stage> STAGES =
      List.of(Stage.APPLY, Stage.CONFIG, Stage.INTERRUPT, Stage.POST_INTERRUPT);

  private final Session session;
  @Mixin private NodeWrightFlag nodeWright = new NodeWrightFlag();
  @Mixin private ConfirmFlag confirm = new ConfirmFlag();
  @Mixin private AbandonUninstallFlag abandon = new AbandonUninstallFlag();

  @Option(
      names = "--node",
      split = ",",
      paramLabel = "<pattern>",
      description = "Node name or pattern; repeatable.")
  private List<String> patterns = new ArrayList<>();

  @Option(
      names = "--stage",
      paramLabel = "<stage>",
      description = "Stage to start from: apply, config, interrupt or post-interrupt.")
  private @Nullable String stageText;

  @Mixin private SelectorFlag selector = new SelectorFlag();

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  RerunCommand(Session session) {
    this.session = session;
  }

  @Override
  public Integer call() {
    String packageName = Session.requireArguments(arguments, 1).getFirst();
    String name = nodeWright.required(session.console());
    if (patterns.isEmpty() && !selector.given()) {
      throw new UsageFailure("required flag \"--node\" not set");
    }
    NodePatterns chosen = selector.patterns(patterns);
    Stage stage = stageText == null ? null : StageArguments.stage(stageText, STAGES);
    Lookup lookup = session.nodeWrights().lookUp(name);
    NodeChange change = change(name, packageName, stage, lookup);
    List<NodeSummary> targets = selector.targets(session, chosen);
    if (stage == null) {
      UninstallGuard guard = new UninstallGuard(name, lookup, packageName, "", abandon.given());
      guard.check(targets, Failure::new).forEach(session.console()::warning);
      change = guard.wrap(change);
    } else {
      refuseUninstalls(targets, change);
      if (stage == Stage.INTERRUPT) {
        session
            .console()
            .note("--stage interrupt does not affect an interrupt that is still running");
      }
    }
    ChangeReport report = write(targets, change);
    session.finish(report, "package rerun", name);
    return 0;
  }

  private ChangeReport write(List<NodeSummary> targets, NodeChange change) {
    if (!session.dryRun() && !confirm.given()) {
      List<String> plans = plans(targets, change);
      if (!plans.isEmpty()) {
        session.preview(plans);
        session.confirm(false);
      }
    }
    ChangeReport report = new ChangeReport();
    NodeWriter.ResultPrinter printer = session.resultPrinter();
    new NodeWriter(session.nodes(), printer, true).run(targets, change, report);
    if (!session.dryRun()) {
      printer.result(report.summary());
    }
    return report;
  }

  /// The preview lines for the confirmation prompt.
  static List<String> plans(List<NodeSummary> targets, NodeChange change) {
    List<String> lines = new ArrayList<>();
    for (NodeSummary node : targets) {
      if (change.plan(node) instanceof PlannedEdit.Change wanted) {
        lines.add(wanted.plan());
      }
    }
    return lines;
  }

  private NodeChange change(String name, String packageName, @Nullable Stage stage, Lookup lookup) {
    return switch (lookup) {
      case Lookup.NotFound _ -> throw NodeWrightClient.missing(name);
      case Lookup.Unreadable(String why) -> throw new Failure(why);
      case Lookup.Found(var view) -> {
        PackageSpec spec = view.spec().packages().get(packageName);
        if (stage == null) {
          yield NodeOrderEdit.keeping(name, new PackageStateRemoval(name, packageName, ""));
        }
        if (spec == null) {
          throw StageArguments.notInSpec(packageName, "", name);
        }
        yield new PackageStageRewind(name, spec, stage);
      }
    };
  }

  /// Fails before the first write if the package is being uninstalled on any target.
  private static void refuseUninstalls(List<NodeSummary> targets, NodeChange change) {
    for (NodeSummary node : targets) {
      if (change.plan(node) instanceof PlannedEdit.Refuse refuse) {
        throw new Failure(refuse.error());
      }
    }
  }
}
