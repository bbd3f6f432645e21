package io.nodewright.engine.internal.checks;

import io.nodewright.engine.internal.admission.Admission;
import io.nodewright.engine.internal.admission.Admission.Effect;
import io.nodewright.engine.internal.admission.Admission.Held;
import io.nodewright.engine.internal.admission.AdmissionCheck;
import io.nodewright.engine.internal.facts.DisruptiveWork;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.facts.RefusedStarts;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.internal.shared.Activity;
import io.nodewright.engine.internal.shared.Remedies;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.HeldNodes;
import io.nodewright.engine.status.Verdict;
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
    ReconcileContext context = scope.context();
    if (!context.mayInterrupt()) {
      return Optional.empty();
    }
    return scope.representatives().values().stream()
        .filter(RefusedStarts::recorded)
        .findFirst()
        .map(
            node ->
                "node %s was drained, but its first stage was refused for ten minutes: %s"
                    .formatted(node.name(), node.rollout().drain().cordon().refusal()))
        .or(() -> startedAfterAll(scope) ? Optional.empty() : published(context))
        .map(cause -> new RefusedStartCheck(context.name(), cause));
  }

  /// A pod may be admitted just before its Job is deleted.
  private static boolean startedAfterAll(Scope scope) {
    return scope.representatives().values().stream()
        .anyMatch(
            node ->
                !node.rollout().drain().cordon().refusal().isEmpty() && RefusedStarts.podRan(node));
  }

  /// The hold outlives the released Node, which is empty and so the first that an autoscaler
  /// removes.
  private static Optional<String> published(ReconcileContext context) {
    NodeWrightView view = context.view();
    return context.firstOfGeneration() || view.rollback().active() || !context.allows(Activity.RUN)
        ? Optional.empty()
        : HeldNodes.of(view.status()).find(Reason.START_REFUSED).map(Verdict::message);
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
