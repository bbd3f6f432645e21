package io.nodewright.cli.command;

import io.nodewright.api.internal.edit.NodeSummary;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.edit.ChangeReport;
import io.nodewright.cli.edit.NodeWriter;
import io.nodewright.cli.edit.PackageStateUpdate;
import io.nodewright.cli.nodes.ResourceKind;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "update-state",
    description = {
      "Overwrite a package's recorded stage and state (advanced).",
      "Pause the NodeWright first, or the operator may change the entry immediately.",
      "Stages: apply, config, interrupt, post-interrupt, upgrade, uninstall, uninstall-interrupt.",
      "States: complete, in_progress, skipped, erroring, unknown."
    },
    customSynopsis =
        "${ROOT-COMMAND-NAME} update-state <nodewright> <package> <version> <stage> <state>"
            + " [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright update-state kernel-tune grub 1.4.0 config complete --node gpu2",
      "  kubectl nodewright update-state kernel-tune grub 1.4.0 apply in_progress -l pool=gpu --add"
    })
final class UpdateStateCommand implements Callable<Integer> {

  private static final int ARGUMENTS = 5;

  private final Session session;
  @Mixin private ConfirmFlag confirm = new ConfirmFlag();

  @Option(
      names = "--node",
      split = ",",
      paramLabel = "<node>",
      description = "Only these nodes (exact names); repeatable.")
  private List<String> names = new ArrayList<>();

  @Option(
      names = {"-l", "--selector"},
      paramLabel = "<selector>",
      description = "Only nodes that match this label selector.")
  private String selector = "";

  @Option(
      names = "--add",
      description = "Add the entry where it is missing, leaving existing entries unchanged.")
  private boolean add;

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  UpdateStateCommand(Session session) {
    this.session = session;
  }

  @Override
  public Integer call() {
    Session.requireArguments(arguments, ARGUMENTS);
    String name = ResourceKind.NODEWRIGHT.strip(arguments.getFirst());
    names.replaceAll(ResourceKind.NODE::strip);
    Stage stage = StageArguments.stage(arguments.get(3), StageArguments.STAGES);
    StageState state = StageArguments.state(arguments.get(4));
    if (!names.isEmpty() && !selector.isEmpty()) {
      throw new Failure("--node and --selector cannot be combined");
    }
    if (add && names.isEmpty() && selector.isEmpty()) {
      throw new Failure("--add needs --node or --selector");
    }
    NodeWrightView nodeWright = session.nodeWrights().get(name);
    PackageSpec spec = nodeWright.spec().packages().get(arguments.get(1));
    if (spec == null || !spec.ref().version().equals(arguments.get(2))) {
      throw StageArguments.notInSpec(arguments.get(1), arguments.get(2), name);
    }
    session.requireOperatorVersion(
        "update-state", Session.MIN_VERSION_FOR_NODE_STATE, nodeWright.operatorVersion());
    if (!nodeWright.paused()) {
      session
          .console()
          .warning(
              "nodewright \"%s\" is not paused; the operator may overwrite this edit"
                  .formatted(name));
    }
    PackageStateUpdate change =
        new PackageStateUpdate(name, nodeWright.spec().nodeSelector(), spec, stage, state, add);
    session.finish(write(name, change), "update-state", name);
    return 0;
  }

  private ChangeReport write(String name, PackageStateUpdate change) {
    ChangeReport report = new ChangeReport();
    List<NodeSummary> targets = targets(name, report);
    if (!session.dryRun() && !confirm.given()) {
      List<String> plans = RerunCommand.plans(targets, change);
      if (!plans.isEmpty()) {
        session.preview(plans);
        session.confirm(false);
      }
    }
    NodeWriter.ResultPrinter printer = session.resultPrinter();
    new NodeWriter(session.nodes(), printer, true).run(targets, change, report);
    if (!session.dryRun()) {
      printer.result(report.summary());
    }
    return report;
  }

  private List<NodeSummary> targets(String name, ChangeReport report) {
    SortedMap<String, NodeSummary> nodes = new TreeMap<>(session.nodes().list(selector).byName());
    if (!names.isEmpty()) {
      for (String each : new TreeSet<>(names)) {
        if (!nodes.containsKey(each)) {
          session.markIncomplete();
          report.skipped(each, "does not exist");
          session.console().warning("node \"" + each + "\": does not exist; skipped");
        }
      }
      nodes.keySet().retainAll(new TreeSet<>(names));
    } else if (selector.isEmpty()) {
      nodes.values().removeIf(node -> !node.hasStateOf(name));
    }
    return List.copyOf(nodes.values());
  }
}
