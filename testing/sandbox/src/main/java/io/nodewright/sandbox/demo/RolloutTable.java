package io.nodewright.sandbox.demo;

import io.nodewright.engine.Decision;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Verdict;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// A text table with the state of each package on each node, and the reason why a node is waiting.
record RolloutTable(List<String> lines) {

  private static final int CELL = 12;

  RolloutTable {
    lines = List.copyOf(lines);
  }

  static RolloutTable of(FleetSnapshot seen, NodeWrightView nodeWright, Decision decision) {
    Collection<PackageSpec> packages = nodeWright.spec().packages().values();
    List<String> lines = new ArrayList<>();
    StringBuilder head = new StringBuilder(cell("NODE", CELL + 2));
    packages.forEach(spec -> head.append(cell(spec.name().toUpperCase(Locale.ROOT), CELL)));
    lines.add(head + cell("STATUS", CELL) + "WAITING FOR");
    for (String name : decision.status().nodeStatus().keySet()) {
      NodeView node = Optional.ofNullable(seen.nodes().get(name)).orElseThrow();
      StringBuilder row = new StringBuilder(cell(name, CELL + 2));
      packages.forEach(
          spec -> row.append(cell(packageCell(node, nodeWright, spec, decision), CELL)));
      String status = statusText(decision, name);
      row.append(cell(status, CELL)).append(waits(decision, name));
      lines.add(row.toString().stripTrailing());
    }
    return new RolloutTable(lines);
  }

  private static String statusText(Decision decision, String node) {
    return Optional.ofNullable(decision.status().nodeStatus().get(node))
        .map(status -> status.word().replace('_', ' '))
        .orElse("");
  }

  private static String packageCell(
      NodeView node, NodeWrightView nodeWright, PackageSpec spec, Decision decision) {
    if (node.record(nodeWright.name()).state() instanceof NodeState.Unreadable) {
      return "unreadable";
    }
    Optional<Verdict.Reason> reason =
        verdict(decision, node.name(), spec.name()).map(Verdict::reason);
    if (reason.equals(Optional.of(Verdict.Reason.COMPLETE))) {
      return "done";
    }
    Optional<PackageRecord> entry = node.record(nodeWright.name()).entry(spec.ref());
    if (entry.isEmpty()) {
      return "-";
    }
    return entry.get().stage().word()
        + switch (entry.get().state()) {
          case IN_PROGRESS -> " ...";
          case ERRORING -> " !";
          case COMPLETE, SKIPPED, UNKNOWN -> "";
        };
  }

  /// Why the node is waiting: its own wait reason if it has one, otherwise those of its packages.
  private static String waits(Decision decision, String node) {
    Optional<Verdict> whole =
        verdict(decision, node, "").filter(v -> v.reason() != Verdict.Reason.COMPLETE);
    if (whole.isPresent()) {
      return whole.get().message();
    }
    SortedMap<String, String> reasons = new TreeMap<>();
    for (Verdict verdict : decision.verdicts()) {
      if (verdict.node().equals(node) && !verdict.packageName().isEmpty() && waits(verdict)) {
        reasons.put(verdict.packageName(), verdict.packageName() + ": " + verdict.message());
      }
    }
    return String.join("; ", reasons.values());
  }

  private static boolean waits(Verdict verdict) {
    return verdict.reason().severity() != Verdict.Severity.NONE
        && verdict.reason() != Verdict.Reason.WAITS_FOR_PODS_TO_BE_SEEN
        && verdict.reason() != Verdict.Reason.WAITS_FOR_JOB_TO_GO
        && verdict.reason() != Verdict.Reason.POD_PENDING;
  }

  private static Optional<Verdict> verdict(Decision decision, String node, String packageName) {
    return decision.verdicts().stream()
        .filter(v -> v.node().equals(node) && v.packageName().equals(packageName))
        .findFirst();
  }

  private static String cell(String text, int width) {
    return text.length() >= width
        ? text.substring(0, width - 1) + " "
        : text + " ".repeat(width - text.length());
  }
}
