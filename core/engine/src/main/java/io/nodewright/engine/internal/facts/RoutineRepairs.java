package io.nodewright.engine.internal.facts;

import io.nodewright.engine.inspection.InspectionOutcome;
import io.nodewright.engine.inspection.PackageInspections;
import io.nodewright.engine.inspection.UpdateReport;
import io.nodewright.engine.internal.shared.NodeCordon;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.Optional;

/// Facts about the repairs of a package that reports its updates. Such drift is expected, and the
/// host is sound while it waits, so it keeps nothing else waiting.
public final class RoutineRepairs {
  private RoutineRepairs() {}

  /// What the package's due or running repair is for; [UpdateReport#NONE] unless it is routine.
  public static UpdateReport cause(NodeContext node, PackageSpec spec) {
    return Rechecks.repairing(node, spec) ? report(node.record(), spec) : UpdateReport.NONE;
  }

  /// Whether the node is in service, and has nothing left to run but routine repairs that have not
  /// started.
  public static boolean onlyDue(NodeContext node) {
    return !node.inspections().isEmpty()
        && !node.settled()
        && onlyDue(node.facts().packages(), node.record());
  }

  static boolean onlyDue(NodePackages packages, NodeRecord record) {
    return !record.cordons()
        && !record.rollout().value().disrupting()
        && packages.doneExcept(
            spec -> spec.inspection().repairDue() && report(record, spec).present());
  }

  /// Whether the package has a routine repair that is known to need a drain, and has not started.
  public static boolean awaitsDrain(NodeContext node, PackageSpec spec) {
    if (!spec.inspection().repairDue() || !cause(node, spec).present()) {
      return false;
    }
    InspectionOutcome answer =
        node.inspections(spec).result(Inspection.NEEDS_INTERRUPT, spec).outcome();
    return answer == InspectionOutcome.DRAIN
        || answer == InspectionOutcome.INTERRUPT
        || !cause(node, spec).has(UpdateReport.Kind.PENDING);
  }

  /// Whether the package has run on a node in service, and only a routine reboot is left.
  public static boolean deferrable(NodeContext node, PackageSpec spec) {
    PackageRecord entry = node.entries().get(spec.ref());
    PackageInspections stored = node.inspections(spec);
    if (entry == null
        || stored.latest(Inspection.STILL_NEEDS_INTERRUPT).updates().rebootSince().isEmpty()) {
      return false;
    }
    InterruptNeed need = new InterruptNeed(node, spec, entry);
    return spec.inspection().repairs()
        && !stored.repairs().exhausted()
        && need.foundLate()
        && need.mandatory() instanceof Interrupt.None
        && !node.cordon().held()
        && !DisruptiveWork.begun(node)
        && !node.context().view().deleting()
        && !node.context().uninstalls(spec);
  }

  /// The NodeWright that has passed the node's waiting repair, and cordoned the node.
  public static Optional<String> overtakenBy(NodeContext node) {
    return node.context().snapshot().nodeWrights().values().stream()
        .filter(other -> NodeCordon.of(node.node(), other.name()).held())
        .filter(other -> !other.precedes(node.context().view()) && onlyDue(node))
        .map(NodeWrightView::name)
        .findFirst();
  }

  private static UpdateReport report(NodeRecord record, PackageSpec spec) {
    return record
        .rollout()
        .value()
        .inspections()
        .of(spec.ref())
        .result(Inspection.RECHECK, spec)
        .updates();
  }
}
