package io.nodewright.engine.internal.admission;

import io.nodewright.engine.internal.facts.CurrentRevision;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.revision.Approval;
import io.nodewright.engine.revision.NodeRun;
import io.nodewright.engine.revision.PauseStep;
import io.nodewright.engine.rollout.RolloutNode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// How far a revision's rollout is from its next `spec.rollout.pauseAt` step. The canaries are the
/// nodes whose history shows the revision, so the count survives a lost status.
///
/// @param approval what the step needs
/// @param limit how many nodes may have the revision until then
/// @param finished whether every canary has completed or failed
public record CanaryProgress(Approval approval, int limit, int canaries, boolean finished) {

  /// Empty if no step is left to approve.
  public static Optional<CanaryProgress> of(Scope scope) {
    ReconcileContext context = scope.context();
    CurrentRevision revision = context.revision();
    if (revision.complete()
        || revision.restores(context.view().rollback())
        || context.view().deleting()) {
      return Optional.empty();
    }
    int selected = scope.nodes().size();
    int approved = approved(context).map(step -> step.nodes(selected)).orElse(0);
    // Steps with the same number of nodes need one approval, which names the last of them.
    return context.view().spec().rollout().pauseAt().reversed().stream()
        .filter(step -> step.nodes(selected) > approved)
        .min(Comparator.comparingInt(step -> step.nodes(selected)))
        .map(step -> at(step, scope));
  }

  private static CanaryProgress at(PauseStep step, Scope scope) {
    CurrentRevision revision = scope.context().revision();
    List<NodeContext> canaries =
        scope.nodes().values().stream().filter(CanaryProgress::isCanary).toList();
    return new CanaryProgress(
        new Approval(revision.id(), revision.state().sequence(), step),
        step.nodes(scope.nodes().size()),
        canaries.size(),
        canaries.stream().allMatch(CanaryProgress::finished));
  }

  /// The last step that was approved for the current rollout.
  public static Optional<PauseStep> approved(ReconcileContext context) {
    CurrentRevision revision = context.revision();
    return Approval.parse(context.view().annotations().approved())
        .filter(
            each ->
                revision.delivered()
                    && each.revisionId().equals(revision.id())
                    && each.sequence() == revision.state().sequence())
        .map(Approval::step);
  }

  /// A node that was ignored before it completed does not count, so that another takes its place.
  static boolean isCanary(NodeContext node) {
    NodeRun last = node.rollout().history().last();
    return last.revisionId().equals(node.context().revision().deliveredId())
        && (last.result() == NodeRun.Result.COMPLETE || (last.running() && !node.ignored()));
  }

  private static boolean finished(NodeContext node) {
    return node.ignored() || RolloutNodes.of(node).outcome() != RolloutNode.Outcome.NONE;
  }

  /// Whether the canaries are ready for a person to look at.
  public boolean reached() {
    return canaries >= limit && finished;
  }
}
