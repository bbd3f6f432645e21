package io.nodewright.engine.internal.facts;

import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.revision.Approval;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/// Groups repairs, so that `pauseAt` applies to them as it does to a rollout. A round begins when
/// drift is found, and lasts until all drift found within one recheck interval has been repaired.
/// Routine repairs follow [UpdateRounds].
public final class RepairRound {
  private RepairRound() {}

  /// When the current round began; [Instant#EPOCH] if no repair is due or running.
  static Instant of(ReconcileContext context, Collection<NodeContext> nodes) {
    if (context.packages().values().stream().noneMatch(spec -> spec.inspection().repairs())) {
      return Instant.EPOCH;
    }
    UpdateRounds updates = new UpdateRounds(nodes);
    Instant others = ofOtherDrift(context, nodes, updates.latest());
    return others.equals(Instant.EPOCH) || updates.leading().live()
        ? Collections.max(List.of(others, updates.round()))
        : others;
  }

  /// A node that cannot proceed would keep the round open forever.
  static boolean mayProceed(NodeContext node) {
    return !node.settled()
        && !node.ignored()
        && node.untolerated().isEmpty()
        && !FailedStages.anyFailed(node, node.entries());
  }

  private static Instant ofOtherDrift(
      ReconcileContext context, Collection<NodeContext> nodes, Instant latest) {
    List<Instant> rounds =
        nodes.stream()
            .filter(RepairRound::mayProceed)
            .flatMap(
                node ->
                    node.packages().values().stream()
                        .filter(
                            spec ->
                                Rechecks.repairing(node, spec)
                                    && !RoutineRepairs.cause(node, spec).present())
                        .map(spec -> roundOf(node, spec, latest)))
            .sorted()
            .toList();
    // Later drift ends an approved round, or that approval would cover a change that no canary ran.
    boolean approved =
        Approval.parse(context.view().annotations().approved())
            .filter(each -> each.revisionId().equals(approvalId(context.revision(), latest)))
            .isPresent();
    return rounds.stream()
        .filter(round -> !approved || round.isAfter(latest))
        .findFirst()
        .orElse(rounds.isEmpty() ? Instant.EPOCH : latest);
  }

  /// What an [Approval] of this round names in place of the revision's ID.
  public static String approvalId(CurrentRevision revision, Instant round) {
    return revision.id()
        + (round.equals(Instant.EPOCH) ? "" : Long.toHexString(round.getEpochSecond()));
  }

  private static Instant roundOf(NodeContext node, PackageSpec spec, Instant latest) {
    Instant found = node.inspections(spec).latest(Inspection.RECHECK).since();
    return !spec.inspection().repairDue()
            || found.isBefore(latest.plus(spec.inspection().recheckEvery()))
        ? latest
        : found;
  }

  /// The rounds in which the node's packages were last repaired.
  public static Stream<Instant> joined(NodeContext node) {
    return node.inspections().packages().values().stream().map(each -> each.repairs().round());
  }
}
