package io.nodewright.cli.plan;

import io.nodewright.cli.explain.DriftText;
import io.nodewright.engine.inspection.DriftFinding;
import io.nodewright.engine.internal.shared.Remedies;
import io.nodewright.engine.status.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/// The wait reasons or drift findings that occur during a forecast, grouped by cause.
final class WaitReasonLog {
  private final Map<Cause, SortedSet<String>> nodes = new LinkedHashMap<>();

  private record Cause(String nodeWright, String reason, String message, String remedy) {}

  void add(String nodeWright, Verdict wait) {
    Cause cause =
        new Cause(
            nodeWright, wait.reason().word(), wait.message(), Remedies.of(nodeWright, wait, true));
    SortedSet<String> held = nodes.computeIfAbsent(cause, _ -> new TreeSet<>());
    if (!wait.node().isEmpty()) {
      held.add(wait.node());
    }
  }

  void add(String nodeWright, DriftFinding drift) {
    Cause cause =
        new Cause(
            nodeWright,
            drift.state().word(),
            "package %s: %s".formatted(drift.packageName(), drift.message()),
            DriftText.remedyForAnyNode(nodeWright, drift));
    nodes.computeIfAbsent(cause, _ -> new TreeSet<>()).add(drift.node());
  }

  List<Plan.WaitCause> of(String nodeWright) {
    List<Plan.WaitCause> holds = new ArrayList<>();
    nodes.forEach(
        (cause, held) -> {
          if (cause.nodeWright().equals(nodeWright)) {
            holds.add(
                new Plan.WaitCause(
                    nodeWright,
                    cause.reason(),
                    cause.message(),
                    cause.remedy(),
                    List.copyOf(held)));
          }
        });
    return holds;
  }
}
