package io.nodewright.cli.explain;

import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.engine.inspection.DriftFinding;
import io.nodewright.engine.inspection.UpdateReport;
import io.nodewright.engine.inspection.UpdateReport.Kind;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.library.Catalog;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// One node's updates, as `node updates` and the dashboard show them.
public record UpdateRow(String nodeWright, DriftFinding finding) {
  public static final List<String> HEADINGS =
      List.of(
          "Node",
          "NodeWright",
          "State",
          "Pending",
          "Held",
          "Inactive",
          "Unreadable",
          "Needs reboot",
          "Last check");

  /// How many names of a list a narrow table has room for.
  public static final int FEW_NAMES = 2;

  /// The rows of a NodeWright's packages that install updates, including nodes that have no report.
  public static List<UpdateRow> of(NodeWrightView view, List<DriftFinding> findings) {
    Set<String> packages = new HashSet<>();
    findings.stream()
        .filter(each -> each.updates().present())
        .forEach(each -> packages.add(each.packageName()));
    view.spec().packages().values().stream()
        .filter(spec -> spec.image().equals(Catalog.REGISTRY + "os-updates"))
        .forEach(spec -> packages.add(spec.name()));
    return findings.stream()
        .filter(each -> packages.contains(each.packageName()))
        .map(each -> new UpdateRow(view.name(), each))
        .toList();
  }

  /// The text below each of [#HEADINGS].
  public List<String> cells(int maxNames, Instant now) {
    UpdateReport updates = finding.updates();
    List<String> cells =
        new ArrayList<>(List.of(finding.node(), nodeWright, finding.state().word()));
    Stream.of(Kind.values())
        .forEach(kind -> cells.add(updates.present() ? list(kind, maxNames) : "?"));
    cells.add(
        updates
            .rebootSince()
            .map(since -> "for " + ExplainRenderer.formatAge(Duration.between(since, now)))
            .orElse(updates.present() ? "no" : "?"));
    String age = DriftText.age(finding, now);
    cells.add(age.isEmpty() ? "never" : age + " ago");
    return cells;
  }

  private String list(Kind kind, int maxNames) {
    List<String> names = finding.updates().names(kind).stream().limit(maxNames).toList();
    int others = finding.updates().count(kind) - names.size();
    return names.isEmpty()
        ? Integer.toString(others)
        : String.join(", ", names) + (others > 0 ? " +" + others : "");
  }

  /// A list is null if the node has not reported it.
  public ObjectNode document() {
    UpdateReport updates = finding.updates();
    ObjectNode json =
        JsonYamlPrinter.object()
            .put("node", finding.node())
            .put("nodewright", nodeWright)
            .put("package", finding.packageName())
            .put("state", finding.state().word())
            .put("message", finding.message())
            .put(
                "checked",
                finding.checked().equals(Instant.EPOCH) ? null : finding.checked().toString())
            .put("rebootRequiredSince", updates.rebootSince().map(Instant::toString).orElse(null));
    for (Kind kind : Kind.values()) {
      if (updates.present()) {
        ArrayNode names =
            json.putObject(kind.word()).put("count", updates.count(kind)).putArray("names");
        updates.names(kind).forEach(names::add);
      } else {
        json.putNull(kind.word());
      }
    }
    return json;
  }
}
