package io.nodewright.engine.internal.facts;

import io.nodewright.engine.internal.shared.Activity;
import io.nodewright.engine.revision.RevisionState;
import io.nodewright.engine.snapshot.CordonRecord;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.HeldNodes;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.util.Optional;

/// Facts about a drained node on which the API server lets no stage start.
public final class RefusedStarts {

  private RefusedStarts() {}

  /// Whether the node was given up for that reason, and nobody has acted since.
  public static boolean recorded(NodeContext node) {
    CordonRecord cordon = node.rollout().drain().cordon();
    return !cordon.refusal().isEmpty()
        && cordon.generation() == node.context().view().generation()
        && !node.context().view().rollback().active()
        && !node.ignored()
        && !node.settled()
        && !podRan(node);
  }

  /// Whether the node can return to service as it was before the NodeWright's cordon.
  public static boolean hostUnchanged(NodeContext node) {
    return node.rollout().drain().cordon().untouched()
        && !podRan(node)
        && !node.health().unhealthy();
  }

  /// Whether a Job whose result is not recorded yet has had a pod.
  public static boolean podRan(NodeContext node) {
    return node.ownJobs().stream()
        .filter(job -> !job.processed())
        .anyMatch(
            job ->
                !job.unfinished()
                    || !job.attempts().isEmpty()
                    || job.failedAttempts() > 0
                    || PodEviction.of(job).isPresent());
  }

  /// Why the rollout is held; empty if it is not.
  public static Optional<String> cause(Scope scope) {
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
        .or(() -> startedAfterAll(scope) ? Optional.empty() : stored(context));
  }

  /// A pod may be admitted just before its Job is deleted.
  private static boolean startedAfterAll(Scope scope) {
    return scope.representatives().values().stream()
        .anyMatch(node -> !node.rollout().drain().cordon().refusal().isEmpty() && podRan(node));
  }

  /// The hold outlives the released Node, which is empty and so the first that an autoscaler
  /// removes. The status has it too, in case the revision could not be written.
  private static Optional<String> stored(ReconcileContext context) {
    NodeWrightView view = context.view();
    if (view.rollback().active() || !context.allows(Activity.RUN)) {
      return Optional.empty();
    }
    RevisionState state = context.revision().state();
    if (!state.refusal().isEmpty() && state.refusalGeneration() == view.generation()) {
      return Optional.of(state.refusal());
    }
    return context.firstOfGeneration()
        ? Optional.empty()
        : HeldNodes.of(view.status()).find(Reason.START_REFUSED).map(Verdict::message);
  }
}
