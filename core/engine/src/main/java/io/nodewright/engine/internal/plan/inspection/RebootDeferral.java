package io.nodewright.engine.internal.plan.inspection;

import io.nodewright.engine.inspection.InspectionOutcome;
import io.nodewright.engine.inspection.InspectionResult;
import io.nodewright.engine.inspection.PackageInspections;
import io.nodewright.engine.inspection.Repairs;
import io.nodewright.engine.inspection.UpdateReport;
import io.nodewright.engine.internal.admission.Admission;
import io.nodewright.engine.internal.admission.Holds;
import io.nodewright.engine.internal.facts.DisruptiveWork;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.RoutineRepairs;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.PackageSpec;

/// Turns a routine reboot that has to wait for its window into a repair of its own. The work that
/// led to it then ends, and the node can be checked and updated again. The package record still
/// owes the interrupt, in case the repair is cancelled.
public final class RebootDeferral {
  private RebootDeferral() {}

  /// Call after the other rules about inspections.
  public static void run(NodeContext node, NodePlanBuilder work, Holds holds) {
    if (node.inspections().isEmpty() || node.cordon().held() || DisruptiveWork.begun(node)) {
      return;
    }
    for (PackageSpec spec : node.packages().values()) {
      if (holds.has(Admission.HoldOption.DEFER_REBOOT) && RoutineRepairs.deferrable(node, spec)) {
        defer(node, work, spec);
      } else if (RoutineRepairs.awaitsDrain(node, spec)
          && (node.order().isPresent() || RoutineRepairs.overtakenBy(node).isPresent())
          && !holds.isOpen()) {
        // The other NodeWright may reboot the node, so the package is asked again.
        work.put(spec.ref(), work.inspections(spec.ref()).without(Inspection.NEEDS_INTERRUPT));
      }
    }
  }

  /// The requested recheck completes the finding, which so far has only the reboot.
  private static void defer(NodeContext node, NodePlanBuilder work, PackageSpec spec) {
    PackageInspections stored = work.inspections(spec.ref());
    InspectionResult answer = node.inspections(spec).latest(Inspection.STILL_NEEDS_INTERRUPT);
    InspectionResult finding =
        new InspectionResult(
            InspectionResult.hash(Inspection.RECHECK, spec),
            InspectionOutcome.DRIFTED,
            answer.at(),
            answer.at(),
            answer.message(),
            answer.updates().onlyReboot().after(stored.latest(Inspection.RECHECK).updates()));
    Repairs repairs = stored.repairs();
    work.put(
        spec.ref(),
        stored
            .with(Inspection.RECHECK, finding)
            .with(Inspection.NEEDS_INTERRUPT, answer.with(UpdateReport.NONE))
            .without(Inspection.STILL_NEEDS_INTERRUPT)
            .toBuilder()
            .repairs(new Repairs(repairs.count(), false, answer.at(), repairs.round()))
            .requested(stored.answered() + 1)
            .build());
  }
}
