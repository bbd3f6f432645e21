package io.nodewright.cli.command;

import io.nodewright.cli.console.UsageFailure;
import io.nodewright.cli.nodes.ResourceKind;
import io.nodewright.cli.plan.Plan;
import io.nodewright.cli.plan.PlanInput;
import io.nodewright.cli.plan.PlanText;
import io.nodewright.cli.plan.Planner;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

/// `plan`: what applying manifests or deleting NodeWrights would do.
@Command(
    name = "plan",
    description = {
      "Preview the batches, reboots and evictions of a change, and what would block it.",
      "Runs the operator's decision logic forward, assuming that every stage succeeds.",
      "Changes nothing. Use -o wide to list every node, batch and pod."
    },
    customSynopsis = "${ROOT-COMMAND-NAME} plan (-f <file> | --delete <nodewright>)... [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright plan -f kernel-tune.yaml",
      "  kubectl nodewright plan --delete kernel-tune",
      "  kubectl kustomize prod | kubectl nodewright plan -f - -o json --detailed-exitcode"
    })
final class PlanCommand implements Callable<Integer> {
  private static final int HAS_CHANGES = 2;

  private final Session session;

  @Option(
      names = {"-f", "--filename"},
      arity = "1..*",
      paramLabel = "<file>",
      description = "YAML or JSON files or directories; - for stdin.")
  private List<String> files = new ArrayList<>();

  @Option(
      names = "--delete",
      paramLabel = "<nodewright>",
      description = "Preview the deletion of this NodeWright; repeatable.")
  private List<String> deletions = new ArrayList<>();

  @Option(
      names = "--detailed-exitcode",
      description = "Exit with 0 for no changes, 1 for an error and 2 for changes.")
  private boolean detailedExitCode;

  PlanCommand(Session session) {
    this.session = session;
  }

  @Override
  public Integer call() {
    if (files.isEmpty() && deletions.isEmpty()) {
      throw new UsageFailure("specify -f or --delete");
    }
    if (files.contains("") || deletions.contains("")) {
      throw new UsageFailure("the value of -f or --delete is empty");
    }
    PlanInput input =
        PlanInput.read(files, deletions.stream().map(ResourceKind::stripAny).toList());
    Plan plan = Planner.plan(session.api(), session.operators(), input, Instant.now());
    if (session.format().machineReadable()) {
      session.printDocument(JsonMapper.shared().valueToTree(plan));
    } else {
      PlanText.lines(plan, session.format()).forEach(session.console()::result);
    }
    return detailedExitCode && plan.summary().changes() ? HAS_CHANGES : 0;
  }
}
