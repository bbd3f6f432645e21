package io.nodewright.cli.plan;

import io.nodewright.cli.explain.Remedy;
import io.nodewright.engine.status.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/// Wait reasons met during a forecast, grouped by cause.
final class WaitReasonLog {
  private final Map<Cause, SortedSet<String>> nodes = new LinkedHashMap<>();

  private record Cause(String nodeWright, Verdict.Reason reason, String message, String remedy) {}

  void add(String nodeWright, Verdict wait) {
    Cause cause =
        new Cause(nodeWright, wait.reason(), wait.message(), Remedy.of(nodeWright, wait, true));
    SortedSet<String> held = nodes.computeIfAbsent(cause, _ -> new TreeSet<>());
    if (!wait.node().isEmpty()) {
      held.add(wait.node());
    }
  }

  List<Plan.WaitCause> of(String nodeWright) {
    List<Plan.WaitCause> holds = new ArrayList<>();
    nodes.forEach(
        (cause, held) -> {
          if (cause.nodeWright().equals(nodeWright)) {
            holds.add(
                new Plan.WaitCause(
                    nodeWright,
                    cause.reason().word(),
                    cause.message(),
                    cause.remedy(),
                    List.copyOf(held)));
          }
        });
    return holds;
  }
}
