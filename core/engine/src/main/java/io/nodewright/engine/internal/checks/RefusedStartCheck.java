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

  private RefusedStartCheck(NodeContext refused) {
    String name = refused.context().name();
    held =
        new Held(
            Effect.SKIP,
            Reason.START_REFUSED,
            "node %s was drained, but its first stage was refused for ten minutes: %s"
                .formatted(refused.name(), refused.rollout().drain().cordon().refusal()),
            "fix the cause; if the drain evicted a webhook, give its pods a PodDisruptionBudget. Then edit the NodeWright, or pause it and, once it reads paused, run "
                + Remedies.resume(name));
  }

  static Optional<RefusedStartCheck> of(Scope scope) {
    return scope.context().mayInterrupt()
        ? scope.representatives().values().stream()
            .filter(RefusedStarts::recorded)
            .findFirst()
            .map(RefusedStartCheck::new)
        : Optional.empty();
  }

  @Override
  public Admission check(NodeContext node) {
    if (!node.record().cordons()) {
      return DisruptiveWork.upcoming(node) && !DisruptiveWork.begun(node) && !node.unfinishedJob()
          ? held
          : Admission.OPEN;
    }
    if (!RefusedStarts.untouched(node)
        || (DisruptiveWork.begun(node) && !RefusedStarts.recorded(node))) {
      return Admission.OPEN;
    }
    return node.unfinishedJob() ? held : held.with(Admission.HoldOption.RELEASE_CORDON);
  }
}
