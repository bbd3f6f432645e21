package io.nodewright.engine.internal.report;

import io.nodewright.engine.inspection.DriftFinding;
import io.nodewright.engine.inspection.InspectionOutcome;
import io.nodewright.engine.inspection.InspectionResult;
import io.nodewright.engine.inspection.PackageInspections;
import io.nodewright.engine.internal.facts.NodeAnnotationSizeLimit;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.Rechecks;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.internal.shared.Remedies;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.status.Conditions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/// Derives each package's drift on each node, and the `Drifted` condition, from the stored
/// rechecks.
public final class DriftReport {
  private static final int MAX_LINES = 5;

  /// How long a check may be overdue, on top of one interval, before its last result is withdrawn.
  private static final Duration GRACE = Duration.ofMinutes(10);

  private final ReconcileContext context;
  private final List<DriftFinding> findings = new ArrayList<>();
  private Instant changesAt = Instant.MAX;

  public DriftReport(Scope scope) {
    this.context = scope.context();
    boolean scheduled =
        context.packages().values().stream().anyMatch(spec -> spec.inspection().rechecks());
    for (NodeContext node : scope.nodes().values()) {
      if ((scheduled || !node.inspections().isEmpty())
          && !node.ignored()
          && !context.view().deleting()) {
        node.packages().values().forEach(spec -> add(node, spec));
      }
    }
  }

  /// Ordered by node and package.
  public List<DriftFinding> findings() {
    return List.copyOf(findings);
  }

  /// When the next check becomes overdue; [Instant#MAX] for never.
  public Instant changesAt() {
    return changesAt;
  }

  private void add(NodeContext node, PackageSpec spec) {
    PackageInspections stored = node.inspections(spec);
    InspectionResult last =
        Rechecks.repairing(node, spec)
            ? stored.latest(Inspection.RECHECK)
            : stored.result(Inspection.RECHECK, spec);
    if (!Rechecks.repairing(node, spec)
        && !(Rechecks.installed(node, spec) && (last.present() || spec.inspection().rechecks()))) {
      return;
    }
    DriftFinding.State state = state(node, spec, last);
    String message =
        state == DriftFinding.State.UNKNOWN && last.outcome() != InspectionOutcome.UNKNOWN
            ? whyOverdue(node, spec)
            : last.message();
    findings.add(
        new DriftFinding(
            node.name(),
            spec.name(),
            state,
            last.at(),
            message,
            Remedies.ofDrift(state, context.name(), spec.name(), node.name()),
            last.since(),
            last.updates()));
  }

  private static String whyOverdue(NodeContext node, PackageSpec spec) {
    return NodeAnnotationSizeLimit.fitsResult(node, Inspection.RECHECK, spec)
        ? "its check is overdue; checks do not run while the node is on hold or being changed"
        : "its check is overdue; the node's annotations have no room for the result";
  }

  private DriftFinding.State state(NodeContext node, PackageSpec spec, InspectionResult last) {
    InspectionOutcome outcome = last.outcome();
    if (Rechecks.repairing(node, spec)) {
      return DriftFinding.State.REPAIRING;
    }
    if (outcome == InspectionOutcome.DRIFTED) {
      return spec.inspection().repairs() && node.inspections(spec).repairs().exhausted()
          ? DriftFinding.State.REPAIRS_EXHAUSTED
          : DriftFinding.State.DRIFTED;
    }
    if (outcome == InspectionOutcome.UNKNOWN
        || (spec.inspection().rechecks() && overdue(node, spec))) {
      return DriftFinding.State.UNKNOWN;
    }
    if (last.updates().incomplete()) {
      return DriftFinding.State.NOT_FULLY_PATCHED;
    }
    return outcome == InspectionOutcome.CLEAN
        ? DriftFinding.State.CLEAN
        : DriftFinding.State.NOT_CHECKED;
  }

  /// Whether the package's recheck is overdue. The delay counts from the start of the revision's
  /// rollout at the earliest, because that revision may have added `recheck`.
  private boolean overdue(NodeContext node, PackageSpec spec) {
    Instant limit =
        Collections.max(List.of(node.rechecks().nextAt(spec), context.revision().state().started()))
            .plus(spec.inspection().recheckEvery())
            .plus(GRACE);
    if (limit.isAfter(context.now()) && limit.isBefore(changesAt)) {
      changesAt = limit;
    }
    return !limit.isAfter(context.now());
  }

  /// Sets the `Drifted` condition. Its message has no timestamps, so that a recheck with the same
  /// outcome causes no status write.
  void addTo(Conditions conditions) {
    Comparator<DriftFinding> severity = Comparator.comparing(DriftFinding::state);
    DriftFinding worst = findings.stream().max(severity).orElse(null);
    if (worst == null) {
      return;
    }
    String reason = worst.state().word();
    switch (worst.state()) {
      case CLEAN ->
          conditions.set(
              DriftFinding.CONDITION,
              false,
              reason,
              "No drift on the %d node(s) that were checked."
                  .formatted(findings.stream().map(DriftFinding::node).distinct().count()));
      case NOT_CHECKED ->
          conditions.setUnknown(
              DriftFinding.CONDITION,
              reason,
              "Some nodes have not been checked since their last change.");
      case NOT_FULLY_PATCHED, UNKNOWN ->
          conditions.setUnknown(DriftFinding.CONDITION, reason, message(severity));
      case REPAIRING, DRIFTED, REPAIRS_EXHAUSTED ->
          conditions.set(DriftFinding.CONDITION, true, reason, message(severity));
    }
  }

  private String message(Comparator<DriftFinding> severity) {
    List<DriftFinding> notable =
        findings.stream()
            .filter(each -> each.state().notable())
            .sorted(severity.reversed())
            .toList();
    String remedy = notable.getFirst().remedy();
    return notable.stream()
            .limit(MAX_LINES)
            .map(
                each ->
                    "%s on %s (package %s): %s"
                        .formatted(
                            each.state().word(), each.node(), each.packageName(), each.message()))
            .collect(Collectors.joining("\n"))
        + (notable.size() > MAX_LINES ? "\nAnd " + (notable.size() - MAX_LINES) + " more." : "")
        + (remedy.isEmpty() ? "" : "\nRemedy: " + remedy + ".");
  }
}
