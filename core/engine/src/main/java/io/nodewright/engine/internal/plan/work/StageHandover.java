package io.nodewright.engine.internal.plan.work;

import io.nodewright.engine.internal.facts.DisruptiveWork;
import io.nodewright.engine.internal.facts.InterruptNeed;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import java.util.List;

/// Decides whether a stage may start in the Node patch that records the previous stage's success.
///
/// Admission checks and drains see only the stored package records. So one patch may do both only
/// if the result would not change their decisions: the install continues, and any drain that it
/// needs is in place.
public final class StageHandover {
  private static final List<Stage> FOLLOWING =
      List.of(Stage.CONFIG, Stage.INTERRUPT, Stage.POST_INTERRUPT);

  private StageHandover() {}

  /// Whether the package must wait until a later reconcile has read its last result back.
  ///
  /// @param next the stage that would start
  public static boolean awaitsWrite(
      NodeContext node, NodePlanBuilder work, PackageSpec spec, Stage next) {
    if (!work.hasUnstoredResult(spec.ref())) {
      return false;
    }
    PackageRecord stored = node.entries().get(spec.ref());
    PackageRecord result = work.entries().get(spec.ref());
    return stored == null
        || result == null
        || !continuesInstall(node, spec, stored, result, next)
        || (new InterruptNeed(node, spec, result.movedTo(next, spec)).needsDrain()
            && !staysDrained(node, spec, stored));
  }

  private static boolean continuesInstall(
      NodeContext node, PackageSpec spec, PackageRecord stored, PackageRecord result, Stage next) {
    return stored.state() != StageState.COMPLETE
        && result.at(stored.stage(), StageState.COMPLETE)
        && !result.configOutdated(spec)
        && FOLLOWING.contains(next)
        && next.after(stored.stage())
        && !node.context().view().deleting()
        // With `when: Required`, the `needs-interrupt` step may have to run before the next stage.
        && !spec.inspection().anyOptionalInterrupt();
  }

  private static boolean staysDrained(NodeContext node, PackageSpec spec, PackageRecord stored) {
    return new InterruptNeed(node, spec, stored).needsDrain()
        && DisruptiveWork.begun(node)
        && node.drain().including(spec).ready();
  }
}
