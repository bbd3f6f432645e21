package io.nodewright.cli.verify;

import io.nodewright.cli.console.Console;
import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.cli.console.OutputFormat;
import io.nodewright.cli.console.Table;
import io.nodewright.cli.verify.CheckResult.Outcome;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// The output and the exit code of `verify`.
public record VerifyReport(String nodeWright, List<CheckResult> results) {
  private static final int DRIFT_FOUND = 2;

  public VerifyReport {
    results = List.copyOf(results);
  }

  /// Drift takes precedence over checks that did not run.
  public int exitCode() {
    if (count(Outcome.DRIFTED) > 0) {
      return DRIFT_FOUND;
    }
    return count(Outcome.CLEAN) == results.size() ? 0 : 1;
  }

  /// Prints a table and the totals. Only the wide format has rows for clean results.
  public void print(Console console, OutputFormat format) {
    if (format.machineReadable()) {
      JsonYamlPrinter.print(console, format, document());
      return;
    }
    Table table = new Table(List.of("NODE", "PACKAGE", "RESULT", "MESSAGE"));
    for (CheckResult each : results) {
      if (format == OutputFormat.WIDE || each.outcome() != Outcome.CLEAN) {
        table.add(List.of(each.node(), each.ref().shown(), each.outcome().word(), each.message()));
      }
    }
    if (!table.isEmpty()) {
      table.print(console);
    }
    console.result(summary());
  }

  String summary() {
    return "NodeWright \"%s\": %s"
        .formatted(
            nodeWright,
            Stream.of(Outcome.values())
                .filter(each -> count(each) > 0)
                .map(each -> count(each) + " " + each.word())
                .collect(Collectors.joining(", ")));
  }

  private ObjectNode document() {
    ObjectNode json = JsonYamlPrinter.object().put("nodewright", nodeWright);
    ObjectNode summary = json.putObject("summary");
    Stream.of(Outcome.values()).forEach(each -> summary.put(each.word(), count(each)));
    ArrayNode rows = json.putArray("results");
    for (CheckResult each : results) {
      rows.addObject()
          .put("node", each.node())
          .put("package", each.ref().name())
          .put("version", each.ref().version())
          .put("result", each.outcome().word())
          .put("message", each.message());
    }
    return json;
  }

  private long count(Outcome outcome) {
    return results.stream().filter(each -> each.outcome() == outcome).count();
  }
}
