package io.nodewright.engine.internal.plan.drain;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.EventType;
import io.nodewright.engine.inspection.PackageInspections;
import io.nodewright.engine.inspection.Repairs;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.facts.RefusedStarts;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.internal.shared.Activity;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PodRejection;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.snapshot.Refusal;
import io.nodewright.engine.snapshot.ReplacedRecords;
import io.nodewright.engine.status.Texts;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Gives up a drained node whose first stage the API server keeps refusing. The drain itself may be
/// the cause, if it has evicted an admission webhook. `RefusedStartCheck` then releases the node.
public final class RefusedStartPlanner {
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final int MAX_MESSAGE = 400;

  private record Rejection(Instant since, String message) {}

  private RefusedStartPlanner() {}

  public static void run(NodeContext node, NodePlanBuilder work) {
    if (RefusedStarts.recorded(node) && node.allows(Activity.RUN)) {
      // Otherwise the pod could still start once the node is back in service.
      node.ownJobs().stream()
          .filter(job -> job.unfinished() && work.relevant(job))
          .forEach(job -> work.first(new Action.DeleteJob(job, "its pod is refused")));
      if (RefusedStarts.hostUnchanged(node) && !node.unfinishedJob()) {
        restoreRecords(work);
      }
    } else if (!work.cordon().refusal().isEmpty()) {
      work.put(work.cordon().withRefusal("", 0));
    } else if (mayGiveUp(node) && !work.startsStage()) {
      rejection(node).ifPresent(rejection -> giveUp(node, work, rejection));
    }
  }

  /// Otherwise a rollback would drain the node again, to undo a stage that never ran.
  private static void restoreRecords(NodePlanBuilder work) {
    ReplacedRecords replaced = work.cordon().replaced();
    for (PackageRecord entry : List.copyOf(work.entries().values())) {
      String name = entry.ref().name();
      if (entry.stage() == replaced.started().get(name) && entry.state().open()) {
        work.remove(entry.ref());
        replaced.records().stream()
            .filter(each -> each.ref().name().equals(name))
            .forEach(work::put);
        if (entry.stage() == Stage.APPLY || entry.pending().firstStage()) {
          takeBackRepair(work, entry.ref());
        }
      }
    }
    work.put(work.cordon().withReplaced(ReplacedRecords.NONE));
  }

  /// With its restored record, a repair that never ran would read as finished.
  private static void takeBackRepair(NodePlanBuilder work, PackageRef ref) {
    PackageInspections stored = work.inspections(ref);
    Repairs repairs = stored.repairs();
    PackageRecord restored = work.entries().get(ref);
    if (repairs.running() && restored != null && restored.stage().after(Stage.APPLY)) {
      work.put(
          ref,
          stored.with(new Repairs(repairs.count() - 1, false, repairs.last(), repairs.round())));
    }
  }

  /// A deletion or a rollback must end without a person's help, so it keeps trying.
  private static boolean mayGiveUp(NodeContext node) {
    return RefusedStarts.hostUnchanged(node)
        && node.allows(Activity.GIVE_UP)
        && node.allows(Activity.UNCORDON)
        && !node.context().view().deleting()
        && !node.context().view().rollback().active();
  }

  private static Optional<Rejection> rejection(NodeContext node) {
    ReconcileContext context = node.context();
    Stream<Rejection> ofPods =
        node.ownJobs().stream()
            .filter(job -> job.active() && !job.deleting())
            .flatMap(
                job ->
                    PodRejection.of(job.notes()).stream()
                        .filter(each -> !each.message().isEmpty())
                        .map(each -> new Rejection(job.activeSince(), each.message())));
    // Only during a back-off, because an older rejection may be out of date.
    Stream<Rejection> ofJobs =
        context.snapshot().refusals().values().stream()
            .filter(
                each ->
                    each.ofJob() && each.kind() == Refusal.Kind.REJECTED && !each.key().inspects())
            .filter(
                each ->
                    each.key().nodeWright().equals(context.name())
                        && each.key().node().equals(node.name()))
            .filter(each -> each.retryAt().isAfter(context.now()))
            .map(each -> new Rejection(each.since(), each.message()));
    return Stream.concat(ofPods, ofJobs)
        .min(Comparator.comparing(Rejection::since).thenComparing(Rejection::message));
  }

  private static void giveUp(NodeContext node, NodePlanBuilder work, Rejection rejection) {
    ReconcileContext context = node.context();
    Instant due = rejection.since().plus(LIMIT);
    if (context.now().isBefore(due)) {
      work.waitUntil(due);
      return;
    }
    String cause = Texts.abridged(rejection.message(), MAX_MESSAGE);
    work.put(work.cordon().withRefusal(cause, context.view().generation()));
    work.emit(
        EventType.START_REFUSED,
        "[%s] releasing node %s unchanged and holding the rollout, because its first stage has been refused for ten minutes: %s"
            .formatted(context.name(), node.name(), cause));
  }
}
