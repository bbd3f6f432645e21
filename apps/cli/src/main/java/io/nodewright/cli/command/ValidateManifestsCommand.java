package io.nodewright.cli.command;

import io.nodewright.cli.console.UsageFailure;
import io.nodewright.cli.plan.OfflineValidation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

@Command(
    name = "validate",
    description = {
      "Check manifests, and the config of library packages, without a cluster.",
      "Prints each finding with its file and line. Exits with 1 if any is an error."
    },
    customSynopsis = "${ROOT-COMMAND-NAME} validate -f <file>... [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright validate -f manifests/",
      "  kubectl kustomize prod | kubectl nodewright validate -f - -o json"
    })
final class ValidateManifestsCommand implements Callable<Integer> {
  private final Session session;

  @Option(
      names = {"-f", "--filename"},
      arity = "1..*",
      paramLabel = "<file>",
      description = "YAML or JSON files, or directories with their subdirectories; - for stdin.")
  private List<String> files = new ArrayList<>();

  ValidateManifestsCommand(Session session) {
    this.session = session;
  }

  @Override
  public Integer call() {
    if (files.isEmpty() || files.contains("")) {
      throw new UsageFailure("specify a file or directory with -f");
    }
    OfflineValidation.Result result = OfflineValidation.of(files, Instant.now());
    if (session.format().machineReadable()) {
      session.printDocument(JsonMapper.shared().valueToTree(result));
    } else {
      result.errors().forEach(session.console()::result);
      result.warnings().forEach(session.console()::warning);
      session
          .console()
          .info(
              "%d object(s) checked, %d error(s)"
                  .formatted(result.objects(), result.errors().size()));
    }
    return result.errors().isEmpty() ? 0 : 1;
  }
}
