package io.nodewright.engine.internal.checks;

import io.nodewright.engine.internal.admission.Admission;
import io.nodewright.engine.internal.admission.Admission.Effect;
import io.nodewright.engine.internal.admission.Admission.Held;
import io.nodewright.engine.internal.admission.AdmissionCheck;
import io.nodewright.engine.internal.facts.DisruptiveWork;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.RefusedStarts;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.internal.shared.Remedies;
import io.nodewright.engine.status.Verdict.Reason;
import java.util.Optional;

/// Drains no further node once one was drained in vain, and releases the unchanged ones. It does
/// not retry by itself, because the same drain could break the same webhook again.
final class RefusedStartCheck implements AdmissionCheck {
  private final Held held;

  private RefusedStartCheck(String nodeWright, String cause) {
    held =
        new Held(
            Effect.SKIP,
            Reason.START_REFUSED,
            cause,
            "fix the cause; if the drain evicted a webhook, give its pods a PodDisruptionBudget. Then edit the NodeWright, or pause it and, once it reads paused, run "
                + Remedies.resume(nodeWright));
  }

  static Optional<RefusedStartCheck> of(Scope scope) {
    return RefusedStarts.cause(scope)
        .map(cause -> new RefusedStartCheck(scope.context().name(), cause));
  }

  @Override
  public Admission check(NodeContext node) {
    if (!node.cordon().held()) {
      return DisruptiveWork.upcoming(node) && !DisruptiveWork.begun(node) && !node.unfinishedJob()
          ? held
          : Admission.OPEN;
    }
    if (!RefusedStarts.hostUnchanged(node)
        || (DisruptiveWork.begun(node) && !RefusedStarts.recorded(node))) {
      return Admission.OPEN;
    }
    return node.unfinishedJob() ? held : held.with(Admission.HoldOption.RELEASE_CORDON);
  }
}
