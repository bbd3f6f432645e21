package io.nodewright.cli.explain;

import io.nodewright.engine.inspection.DriftFinding;
import io.nodewright.engine.internal.shared.Remedies;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/// Renders drift findings for `explain`, and supplies their wording to `plan` and the dashboard.
public final class DriftText {
  private DriftText() {}

  /// The findings that need attention, most severe first.
  public static List<DriftFinding> notable(List<DriftFinding> all) {
    return all.stream()
        .filter(each -> each.state().notable())
        .sorted(Comparator.comparing(DriftFinding::state).reversed())
        .toList();
  }

  /// A suffix for a NodeWright's heading, such as `, 2 drifted`; empty if no node has drifted.
  public static String headline(List<DriftFinding> findings) {
    long nodes =
        findings.stream()
            .filter(each -> each.state().drifted())
            .map(DriftFinding::node)
            .distinct()
            .count();
    return nodes == 0 ? "" : ", " + nodes + " drifted";
  }

  /// The remedy, with a placeholder for the node's name.
  public static String remedyForAnyNode(String nodeWright, DriftFinding finding) {
    return Remedies.ofDrift(finding.state(), nodeWright, finding.packageName(), Remedies.ANY_NODE);
  }

  /// How long ago the package was checked; empty if it never was.
  public static String age(DriftFinding finding, Instant now) {
    return finding.checked().equals(Instant.EPOCH)
        ? ""
        : ExplainRenderer.formatAge(Duration.between(finding.checked(), now));
  }

  /// A command that shows the node's earlier findings and repairs.
  public static String details(DriftFinding finding) {
    return "kubectl nodewright events " + finding.node();
  }

  /// Renders the findings as indented lines. Nodes with the same package and message share a line,
  /// which shows the age of their oldest check.
  public static List<String> lines(String nodeWright, List<DriftFinding> findings, Instant now) {
    Map<List<String>, List<DriftFinding>> groups =
        findings.stream()
            .collect(
                Collectors.groupingBy(
                    each -> List.of(each.packageName(), message(each)),
                    LinkedHashMap::new,
                    Collectors.toList()));
    List<String> lines = new ArrayList<>();
    for (List<DriftFinding> same : groups.values()) {
      DriftFinding oldest = Collections.min(same, Comparator.comparing(DriftFinding::checked));
      String age = age(oldest, now);
      lines.add(
          "  %s, %s: %s%s"
              .formatted(
                  ExplainRenderer.nodes(same.stream().map(DriftFinding::node)),
                  oldest.packageName(),
                  message(oldest),
                  age.isEmpty() ? "" : " (checked " + age + " ago)"));
      if (!oldest.remedy().isEmpty()) {
        lines.add(
            "    remedy: "
                + (same.size() > 1 ? remedyForAnyNode(nodeWright, oldest) : oldest.remedy()));
      }
    }
    return lines;
  }

  /// Renders entries with the keys of [ExplainRenderer#document], so that one array can hold both.
  public static ArrayNode document(String nodeWright, List<DriftFinding> findings) {
    ArrayNode document = JsonNodeFactory.instance.arrayNode();
    for (DriftFinding each : findings) {
      document
          .addObject()
          .put("nodewrightName", nodeWright)
          .put("nodeName", each.node())
          .put("package", each.packageName())
          .put("reason", each.state().name())
          .put("waitReason", each.state().word())
          .put("message", each.message())
          .putNull("since")
          .put("release", each.remedy())
          .put("lookDeeper", details(each))
          .put("checked", each.checked().equals(Instant.EPOCH) ? null : each.checked().toString());
    }
    return document;
  }

  private static String message(DriftFinding finding) {
    String state =
        switch (finding.state()) {
          case CLEAN -> "clean";
          case NOT_CHECKED -> "not checked yet";
          case NOT_FULLY_PATCHED -> "not fully patched";
          case UNKNOWN -> "could not be checked";
          case REPAIRING -> "drifted, and its repair is due or running";
          case DRIFTED -> "drifted";
          case REPAIRS_EXHAUSTED -> "drifted, and no longer repaired";
        };
    return finding.message().isEmpty() ? state : state + ": " + finding.message();
  }
}
