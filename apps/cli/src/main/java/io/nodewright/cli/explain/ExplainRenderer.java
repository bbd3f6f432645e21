package io.nodewright.cli.explain;

import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.cli.explain.Explanation.Finding;
import io.nodewright.engine.internal.shared.Remedies;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Renders the findings of `explain` as text or JSON. In text, nodes with the same wait reason
/// share one line.
public final class ExplainRenderer {

  private static final int MAX_LISTED_NODES = 5;

  private ExplainRenderer() {}

  private record GroupKey(String about, Verdict.Reason reason, String message, String release) {}

  /// Renders the findings as indented lines.
  ///
  /// @param ofOneNode whether all findings concern one node, whose name is then omitted
  public static List<String> lines(List<Finding> findings, boolean ofOneNode, Instant now) {
    Map<GroupKey, List<Finding>> groups = new LinkedHashMap<>();
    for (Finding each : withoutRepeats(findings)) {
      Verdict verdict = each.verdict();
      groups
          .computeIfAbsent(
              new GroupKey(
                  verdict.packageName(), verdict.reason(), verdict.message(), verdict.remedy()),
              _ -> new ArrayList<>())
          .add(each);
    }
    List<String> lines = new ArrayList<>();
    groups.forEach((subject, same) -> lines(lines, subject, same, ofOneNode, now));
    if (lines.isEmpty()) {
      lines.add("  not yet reconciled by the operator");
    }
    return lines;
  }

  /// Omits package findings that only repeat their node's reason. Also sorts: findings about the
  /// whole NodeWright first, then failures, then the rest.
  private static List<Finding> withoutRepeats(List<Finding> findings) {
    Set<GroupKey> ofNodes = new HashSet<>();
    for (Finding each : findings) {
      if (each.verdict().packageName().isEmpty()) {
        ofNodes.add(onNode(each));
      }
    }
    List<Finding> kept = new ArrayList<>();
    findings.stream().filter(each -> each.verdict().node().isEmpty()).forEach(kept::add);
    findings.stream()
        .filter(each -> !each.verdict().node().isEmpty())
        .sorted(
            Comparator.comparing(
                (Finding each) -> each.verdict().reason().severity() != Verdict.Severity.FAILED))
        .filter(each -> each.verdict().packageName().isEmpty() || !ofNodes.contains(onNode(each)))
        .forEach(kept::add);
    return kept;
  }

  private static GroupKey onNode(Finding each) {
    Verdict verdict = each.verdict();
    return new GroupKey(verdict.node(), verdict.reason(), verdict.message(), verdict.remedy());
  }

  private static void lines(
      List<String> lines, GroupKey subject, List<Finding> same, boolean ofOneNode, Instant now) {
    Finding first = same.getFirst();
    String nodes =
        ofOneNode || first.verdict().node().isEmpty()
            ? ""
            : nodes(same.stream().map(each -> each.verdict().node()));
    String about = subject.about();
    String head = nodes.isEmpty() || about.isEmpty() ? nodes + about : nodes + ", " + about;
    lines.add(
        "  "
            + (head.isEmpty() ? "" : head + ": ")
            + subject.message()
            + since(first.verdict(), now));
    String remedy = Remedies.of(first.nodeWright(), first.verdict(), same.size() > 1);
    if (!remedy.isEmpty()) {
      lines.add("    remedy: " + remedy);
    }
    String diagnostic = KubectlSuggestion.of(first.nodeWright(), first.verdict());
    if (!diagnostic.isEmpty()) {
      lines.add("    details: " + diagnostic);
    }
  }

  /// Renders the findings for JSON or YAML output.
  public static ArrayNode document(List<Finding> findings) {
    ArrayNode document = JsonNodeFactory.instance.arrayNode();
    for (Finding each : findings) {
      Verdict verdict = each.verdict();
      ObjectNode json = JsonYamlPrinter.object();
      json.put("nodewrightName", each.nodeWright());
      json.put("nodeName", verdict.node());
      json.put("package", verdict.packageName());
      json.put("reason", verdict.reason().name());
      json.put("waitReason", verdict.reason().word());
      json.put("message", verdict.message());
      switch (verdict.since()) {
        case Since.At(var time) -> json.put("since", time.toString());
        case Since.Unknown _ -> json.putNull("since");
      }
      json.put("release", Remedies.of(each.nodeWright(), verdict, false));
      json.put("lookDeeper", KubectlSuggestion.of(each.nodeWright(), verdict));
      document.add(json);
    }
    return document;
  }

  static String nodes(Stream<String> nodes) {
    List<String> names = nodes.sorted().toList();
    String listed = String.join(", ", names.subList(0, Math.min(MAX_LISTED_NODES, names.size())));
    return names.size() > MAX_LISTED_NODES
        ? "%d nodes (%s, …)".formatted(names.size(), listed)
        : listed;
  }

  private static String since(Verdict verdict, Instant now) {
    return switch (verdict.since()) {
      case Since.At(var time) -> " (for " + formatAge(Duration.between(time, now)) + ")";
      case Since.Unknown _ -> "";
    };
  }

  /// Formats an age in a single unit, such as `90s`, `5m`, `3h` or `2d`.
  public static String formatAge(Duration age) {
    if (age.isNegative() || age.toSeconds() < 1) {
      return "0s";
    }
    if (age.toMinutes() < 2) {
      return age.toSeconds() + "s";
    }
    if (age.toHours() < 2) {
      return age.toMinutes() + "m";
    }
    return age.toDays() < 2 ? age.toHours() + "h" : age.toDays() + "d";
  }
}
