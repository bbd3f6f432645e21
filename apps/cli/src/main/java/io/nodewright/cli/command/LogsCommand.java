package io.nodewright.cli.command;

import io.nodewright.cli.cluster.LogPrinter;
import io.nodewright.cli.cluster.PackagePods;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.console.UsageFailure;
import io.nodewright.cli.nodes.ResourceKind;
import io.nodewright.engine.lifecycle.Inspection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "logs",
    description = {
      "Print a package's logs, by node and attempt.",
      "Logs are available until the Job expires (chart values jobTtlSucceeded and",
      "jobTtlFailed). The pod of a failed interrupt is deleted immediately; its logs",
      "remain on the host, under agentLogRoot."
    },
    customSynopsis =
        "${ROOT-COMMAND-NAME} package logs <package> --nodewright <nodewright> [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright package logs grub --nodewright kernel-tune --node gpu2",
      "  kubectl nodewright package logs grub --nodewright kernel-tune --stage config -f",
      "  kubectl nodewright package logs grub --nodewright kernel-tune --failed last"
    })
final class LogsCommand implements Callable<Integer> {

  private final Session session;
  @Mixin private NodeWrightFlag nodeWright = new NodeWrightFlag();

  @Option(names = "--node", paramLabel = "<node>", description = "Only this node (exact name).")
  private String node = "";

  @Option(
      names = "--stage",
      paramLabel = "<stage>",
      description = "Only this stage, or a running inspection such as recheck.")
  private @Nullable String stageText;

  @Option(
      names = {"-f", "--follow"},
      description = "Stream logs while the package has running Jobs.")
  private boolean follow;

  @Option(
      names = "--tail",
      paramLabel = "<lines>",
      description = "Lines to show per container; -1 for all (default: -1).")
  private int tail = -1;

  @Option(
      names = "--failed",
      paramLabel = "first|last",
      description = "Only the first or the last failed attempt on each node.")
  private @Nullable String failed;

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  LogsCommand(Session session) {
    this.session = session;
  }

  @Override
  public Integer call() {
    String packageName = Session.requireArguments(arguments, 1).getFirst();
    String name = nodeWright.required(session.console());
    if (session.format().machineReadable()) {
      throw new Failure(
          "invalid output format \"%s\": expected table, json, yaml or wide; logs are text: use table"
              .formatted(session.format().flagValue()));
    }
    if (tail < -1) {
      throw new UsageFailure("invalid --tail \"" + tail + "\": expected -1 or more");
    }
    PackagePods.Query wanted =
        new PackagePods.Query(
            name,
            packageName,
            ResourceKind.NODE.strip(node),
            stageText == null ? "" : stage(stageText),
            attempts());
    PackagePods pods =
        new PackagePods(
            session.api(), session.operators().namespace(), session.console().verbose());
    LogPrinter streams = new LogPrinter(session.api(), session.console(), tail);
    List<PackagePods.PackagePod> found = pods.find(wanted);
    if (found.isEmpty() && !(follow && pods.running(wanted))) {
      throw new Failure(missing(packageName, name));
    }
    if (follow) {
      streams.follow(pods, wanted);
    } else {
      streams.print(found);
    }
    return streams.incomplete() ? 1 : 0;
  }

  private static String stage(String word) {
    return Inspection.of(word).isPresent()
        ? word
        : StageArguments.stage(word, StageArguments.STAGES).word();
  }

  private PackagePods.AttemptFilter attempts() {
    return switch (failed) {
      case null -> PackagePods.AttemptFilter.ALL;
      case "first" -> PackagePods.AttemptFilter.FIRST_FAILED;
      case "last" -> PackagePods.AttemptFilter.LAST_FAILED;
      default ->
          throw new UsageFailure("invalid --failed \"" + failed + "\": expected first or last");
    };
  }

  private static String missing(String packageName, String nodeWright) {
    return ("no pods found for package \"%s\" of nodewright \"%s\"; the stage may not have run, or its"
            + " Job has expired; logs on the host are under /var/log/skyhook/%s by default")
        .formatted(packageName, nodeWright, nodeWright);
  }
}
