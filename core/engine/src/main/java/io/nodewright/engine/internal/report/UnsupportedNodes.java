package io.nodewright.engine.internal.report;

import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.status.Conditions;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Texts;
import io.nodewright.engine.status.Verdict;
import java.util.List;

/// Reports selected nodes that do not run Linux. They are skipped, so a NodeWright that selects a
/// mixed cluster can still become ready.
public final class UnsupportedNodes {
  static final String CONDITION = "UnsupportedNodes";
  private static final String REMEDY = "add kubernetes.io/os: linux to spec.nodeSelectors";

  private UnsupportedNodes() {}

  static void addTo(Conditions conditions, Scope scope) {
    List<String> nodes = scope.unsupported();
    if (!nodes.isEmpty()) {
      conditions.set(
          CONDITION,
          true,
          "NotLinux",
          "Skipping selected nodes that do not run Linux: %s. To exclude them, %s."
              .formatted(Texts.some(nodes), REMEDY));
    }
  }

  public static List<Verdict> verdicts(Scope scope) {
    return scope.unsupported().stream()
        .map(
            node ->
                new Verdict(
                    node,
                    "",
                    Verdict.Reason.UNSUPPORTED_OS,
                    "skipped: packages run only on Linux",
                    new Since.Unknown(),
                    REMEDY))
        .toList();
  }
}
