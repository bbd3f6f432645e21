package io.nodewright.cli.command;

import io.nodewright.cli.cluster.ApiClient;
import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.cli.support.BundleArchive;
import io.nodewright.cli.support.SupportBundle;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

@Command(
    name = "support-bundle",
    description = {
      "Write a zip archive of versions, objects, wait reasons, events and logs.",
      "Values from Secrets, env and configMap are masked, also where a log or message repeats them.",
      "To find those, it reads the Secrets that packages refer to. It never stores them."
    },
    customSynopsis = "${ROOT-COMMAND-NAME} support-bundle [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright support-bundle",
      "  kubectl nodewright support-bundle --file stuck-drain.zip --no-logs"
    })
final class SupportBundleCommand implements Callable<Integer> {
  private static final DateTimeFormatter DEFAULT_NAME =
      DateTimeFormatter.ofPattern("'nodewright-support-'yyyyMMdd-HHmmss'.zip'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private final Session session;

  @Option(
      names = "--file",
      paramLabel = "<path>",
      description = "The archive to create (default: nodewright-support-<time>.zip).")
  private String file = "";

  @Option(names = "--no-logs", description = "Leave out the logs of the operator and of packages.")
  private boolean noLogs;

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  SupportBundleCommand(Session session) {
    this.session = session;
  }

  @Override
  public Integer call() {
    Session.requireArguments(arguments, 0);
    Path target = Path.of(file.isEmpty() ? DEFAULT_NAME.format(Instant.now()) : file);
    ApiClient api = session.api();
    List<String> omitted;
    try (BundleArchive archive =
        session.dryRun() ? BundleArchive.discarding(target) : BundleArchive.create(target)) {
      SupportBundle bundle = new SupportBundle(api, session.operators(), archive);
      bundle.addClusterState();
      if (!noLogs) {
        bundle.addLogs();
      }
      omitted = bundle.finish(session.build().shown());
    }
    omitted.forEach(each -> session.console().warning("left out " + each));
    if (session.format().machineReadable()) {
      ObjectNode document =
          JsonYamlPrinter.object().put("file", target.toString()).put("dryRun", session.dryRun());
      omitted.forEach(document.putArray("omitted")::add);
      session.printDocument(document);
    } else {
      session
          .console()
          .result(session.dryRun() ? target + " not written (dry run)" : target.toString());
    }
    session
        .console()
        .note(
            "names, addresses and what steps print about their hosts are not masked; review the archive before you share it");
    return 0;
  }
}
