package io.nodewright.engine.internal.admission;

import io.nodewright.engine.internal.facts.CurrentRevision;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.Rechecks;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.facts.RepairRound;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.revision.Approval;
import io.nodewright.engine.revision.NodeRun;
import io.nodewright.engine.revision.PauseStep;
import io.nodewright.engine.rollout.RolloutNode;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The progress of a rollout or a [RepairRound] towards its next `spec.rollout.pauseAt` step. The
/// canaries (the nodes that start before the approval) are counted from the Nodes, so the count
/// survives a lost status.
///
/// @param approval the approval that lets the rollout pass the step
/// @param limit how many nodes may begin before that approval
/// @param finished whether every canary has completed or failed
/// @param repairRound when the round of repairs began; [Instant#EPOCH] for the rollout of a
///   revision
public record CanaryProgress(
    Approval approval, int limit, int canaries, boolean finished, Instant repairRound) {

  /// The progress towards the next `pauseAt` step; empty if no step is left to approve.
  public static Optional<CanaryProgress> of(Scope scope) {
    ReconcileContext context = scope.context();
    CurrentRevision revision = context.revision();
    if (context.view().deleting() || context.view().spec().rollout().pauseAt().isEmpty()) {
      return Optional.empty();
    }
    Optional<Instant> round = scope.openRepairRound();
    if (revision.complete() || revision.restores(context.view().rollback())) {
      return round.flatMap(start -> next(scope, start));
    }
    // One failed node can keep a revision incomplete indefinitely. Once no node waits at the
    // revision's own steps, report the steps of any later round of repairs instead.
    Optional<CanaryProgress> rollout = next(scope, Instant.EPOCH);
    boolean repairsOnly =
        round.filter(revision.state().started()::isBefore).isPresent()
            && rollout.filter(step -> step.holdsNodes(scope)).isEmpty();
    return repairsOnly ? next(scope, round.orElseThrow()) : rollout;
  }

  private boolean holdsNodes(Scope scope) {
    return scope.nodes().values().stream().anyMatch(node -> !node.ignored() && limits(node));
  }

  /// The `pauseAt` progress of repairs to canaries that have drifted while other nodes still wait
  /// for the revision's approval; empty if there are no such repairs.
  Optional<CanaryProgress> ofCanaryRepairs(Scope scope) {
    return scope
        .openRepairRound()
        .filter(
            _ ->
                !ofRepairs()
                    && holdsNodes(scope)
                    && scope.nodes().values().stream().anyMatch(CanaryProgress::awaitsOnlyRepair))
        .flatMap(round -> next(scope, round));
  }

  /// Whether the node has completed the revision as a canary, and has drifted since.
  static boolean awaitsOnlyRepair(NodeContext node) {
    String revision = node.context().revision().deliveredId();
    return !node.settled()
        && Rechecks.allInstalled(node)
        && isCanary(node, Instant.EPOCH)
        && node.rollout().history().runs().stream()
            .anyMatch(
                run ->
                    run.revisionId().equals(revision) && run.result() == NodeRun.Result.COMPLETE);
  }

  private static Optional<CanaryProgress> next(Scope scope, Instant round) {
    if (round.equals(Instant.EPOCH) && repairsApproved(scope.context())) {
      return Optional.empty();
    }
    int selected = scope.nodes().size();
    int approved = approved(scope.context(), round).map(step -> step.nodes(selected)).orElse(0);
    // Steps with the same number of nodes need one approval, which names the last of them.
    return scope.context().view().spec().rollout().pauseAt().reversed().stream()
        .filter(step -> step.nodes(selected) > approved)
        .min(Comparator.comparingInt(step -> step.nodes(selected)))
        .map(step -> at(step, scope, round));
  }

  private static CanaryProgress at(PauseStep step, Scope scope, Instant round) {
    CurrentRevision revision = scope.context().revision();
    List<NodeContext> canaries =
        scope.nodes().values().stream().filter(node -> isCanary(node, round)).toList();
    return new CanaryProgress(
        new Approval(id(revision, round), revision.state().sequence(), step),
        step.nodes(scope.nodes().size()),
        canaries.size(),
        // Count a canary that only awaits a repair as finished. The repair may be waiting for the
        // revision's approval, which would otherwise never be requested.
        canaries.stream()
            .allMatch(
                node -> finished(node) || (round.equals(Instant.EPOCH) && awaitsOnlyRepair(node))),
        round);
  }

  /// The last step that was approved for the current rollout.
  public static Optional<PauseStep> approved(ReconcileContext context) {
    return approved(context, Instant.EPOCH);
  }

  /// The last step that was approved for a round of repairs.
  public static Optional<PauseStep> approved(ReconcileContext context, Instant round) {
    CurrentRevision revision = context.revision();
    return Approval.parse(context.view().annotations().approved())
        .filter(
            each ->
                revision.delivered()
                    && each.revisionId().equals(id(revision, round))
                    && each.sequence() == revision.state().sequence())
        .map(Approval::step);
  }

  /// Whether the `approved` annotation is for a round of repairs. That implies that the revision's
  /// own steps were approved, because repairs can be approved only after them.
  private static boolean repairsApproved(ReconcileContext context) {
    CurrentRevision revision = context.revision();
    return Approval.parse(context.view().annotations().approved())
        .filter(each -> revision.delivered() && each.sequence() == revision.state().sequence())
        .map(Approval::revisionId)
        .filter(id -> id.startsWith(revision.id()) && !id.equals(revision.id()))
        .isPresent();
  }

  private static String id(CurrentRevision revision, Instant round) {
    return revision.id()
        + (round.equals(Instant.EPOCH) ? "" : Long.toHexString(round.getEpochSecond()));
  }

  boolean ofRepairs() {
    return !repairRound.equals(Instant.EPOCH);
  }

  /// Whether the node has yet to begin work that the step limits.
  boolean limits(NodeContext node) {
    return !node.stagesEnded()
        && !isCanary(node, repairRound)
        && (!ofRepairs()
            || node.packages().values().stream().anyMatch(spec -> spec.inspection().repairDue()));
  }

  /// Whether the node has begun the revision, or this round of repairs. A node that was ignored
  /// before it completed does not count, so that another can replace it.
  private static boolean isCanary(NodeContext node, Instant round) {
    if (!round.equals(Instant.EPOCH)) {
      return RepairRound.joined(node).anyMatch(round::equals)
          && (node.settled() || !node.ignored());
    }
    NodeRun last = node.rollout().history().last();
    return last.revisionId().equals(node.context().revision().deliveredId())
        && (last.result() == NodeRun.Result.COMPLETE || (last.running() && !node.ignored()));
  }

  private static boolean finished(NodeContext node) {
    return node.ignored() || RolloutNodes.of(node).outcome() != RolloutNode.Outcome.NONE;
  }

  /// Whether the step's number of canaries has been reached and all have finished, so that the
  /// rollout waits for approval.
  public boolean reached() {
    return canaries >= limit && finished;
  }
}
