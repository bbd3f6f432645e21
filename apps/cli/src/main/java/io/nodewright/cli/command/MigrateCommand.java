package io.nodewright.cli.command;

import io.nodewright.api.Keys;
import io.nodewright.cli.console.Console;
import io.nodewright.cli.console.OutputFormat;
import io.nodewright.cli.console.UsageFailure;
import io.nodewright.cli.migrate.ManifestConverter;
import io.nodewright.cli.migrate.ManifestFile;
import io.nodewright.cli.migrate.MigrationCheck;
import io.nodewright.cli.migrate.MigrationReport;
import io.nodewright.engine.status.Texts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `migrate`: converts Skyhook manifests, or checks a cluster's migration.
@Command(
    name = "migrate",
    description = {
      "Convert Skyhook manifests, or check a cluster's migration.",
      "-f needs no cluster, and keeps comments, formatting and other kinds.",
      "--check changes nothing, works before the upgrade, and exits 1 if the migration is blocked.",
      "The migration guide is docs/guides/migrate-from-skyhook.md."
    },
    customSynopsis = "${ROOT-COMMAND-NAME} migrate (-f <file>... [--in-place] | --check) [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright migrate --check",
      "  kubectl nodewright migrate -f skyhook.yaml | kubectl apply -f -",
      "  kubectl nodewright migrate --in-place -f manifests/"
    })
final class MigrateCommand implements Callable<Integer> {

  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

  private final Session session;

  @Option(
      names = {"-f", "--filename"},
      arity = "1..*",
      paramLabel = "<file>",
      description = "YAML or JSON files or directories; - for stdin.")
  private List<String> names = new ArrayList<>();

  @Option(names = "--in-place", description = "Rewrite the files instead of printing them.")
  private boolean inPlace;

  @Option(names = "--check", description = "Report readiness, blockers and progress.")
  private boolean check;

  MigrateCommand(Session session) {
    this.session = session;
  }

  @Override
  public Integer call() {
    if (check != names.isEmpty()) {
      throw new UsageFailure("specify either -f or --check");
    }
    if (inPlace && (check || names.contains(ManifestFile.STDIN))) {
      throw new UsageFailure("--in-place needs -f with files or directories");
    }
    if (names.contains("")) {
      throw new UsageFailure("the value of -f is empty");
    }
    if (!check && session.format() != OutputFormat.TABLE) {
      throw new UsageFailure("--output applies to --check only; -f keeps the format of its input");
    }
    return check ? checkCluster() : convertFiles();
  }

  private int checkCluster() {
    MigrationReport report = MigrationCheck.of(session.apiWithoutPreflight(REQUEST_TIMEOUT));
    if (session.format().machineReadable()) {
      session.printDocument(report.document());
    } else {
      report.print(session.console());
    }
    return report.ready() ? 0 : 1;
  }

  private int convertFiles() {
    // Convert everything first, so that an error leaves no partial result.
    Map<ManifestFile, ManifestConverter.Result> results = new LinkedHashMap<>();
    names.stream()
        .flatMap(name -> ManifestFile.read(name).stream())
        .forEach(file -> results.put(file, ManifestConverter.convert(file)));
    if (!inPlace) {
      session
          .console()
          .verbatim(join(results.values().stream().map(ManifestConverter.Result::text).toList()));
    }
    results.forEach(this::finish);
    return 0;
  }

  private void finish(ManifestFile file, ManifestConverter.Result result) {
    if (inPlace && !session.dryRun() && !result.text().equals(file.text())) {
      file.write(result.text());
    }
    Console console = session.console();
    console.info(
        "%s: converted %d object(s)%s"
            .formatted(file.displayName(), result.objects(), session.dryRun() ? " (dry run)" : ""));
    List<String> lines = result.legacyLines();
    if (!lines.isEmpty()) {
      console.note(
          "%s still appears on line(s) %s of the result; keep your own labels, and update other references by hand"
              .formatted(Keys.LEGACY_GROUP, Texts.some(lines)));
    }
  }

  /// Joins files into one stream. Each starts with `---`, which makes kubectl parse JSON as YAML.
  private static String join(List<String> texts) {
    return texts.size() == 1
        ? texts.getFirst()
        : texts.stream()
            .map(text -> "---\n" + text + (text.endsWith("\n") ? "" : "\n"))
            .collect(Collectors.joining());
  }
}
