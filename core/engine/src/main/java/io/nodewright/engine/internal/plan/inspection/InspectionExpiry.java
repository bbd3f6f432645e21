package io.nodewright.engine.internal.plan.inspection;

import io.nodewright.engine.action.EventType;
import io.nodewright.engine.drain.QuietStep;
import io.nodewright.engine.inspection.InspectionResult;
import io.nodewright.engine.inspection.PackageInspections;
import io.nodewright.engine.inspection.Repairs;
import io.nodewright.engine.internal.admission.InspectionSchedule;
import io.nodewright.engine.internal.facts.CurrentRevision;
import io.nodewright.engine.internal.facts.FailedStages;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.PendingInspection;
import io.nodewright.engine.internal.facts.Rechecks;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.PackageProgress;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.snapshot.DrainRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Drops a node's inspection results once they are out of date, and counts the node's drift
/// repairs.
public final class InspectionExpiry {
  /// Older results are refreshed before a cordon, because the kubelet may have removed the pulled
  /// images, or the host may have rebooted.
  private static final Duration MAX_AGE_AT_CORDON = Duration.ofHours(1);

  private InspectionExpiry() {}

  /// Drops old results if the node is about to be cordoned.
  ///
  /// @return whether the cordon must wait for new results
  public static boolean beforeCordon(NodeContext node, NodePlanBuilder work) {
    if ((node.inspections().isEmpty() && !node.rollout().drain().makesRoom())
        || node.cordon().held()
        || node.unfinishedJob()
        || !node.drain().needed()
        || !(node.drain().step() instanceof QuietStep.Cordons)) {
      return false;
    }
    if (confirmsDrift(node, work)
        || retriesWithoutDrain(
            work,
            Collections.max(
                List.of(lastEdit(node), node.context().now().minus(MAX_AGE_AT_CORDON))))) {
      return true;
    }
    // Expire `needs-interrupt` answers only together with the preflight, or two slow inspections
    // would keep expiring each other. The preflight runs a batch earlier, so it can also expire
    // alone.
    return (!answerIsFinal(node)
            && expire(
                node,
                work,
                Inspection.PREFLIGHT,
                Inspection.NEEDS_INTERRUPT,
                Inspection.STILL_NEEDS_INTERRUPT))
        || expire(node, work, Inspection.PREFLIGHT);
  }

  /// Forgets that the node was full, if that was before `time`.
  private static boolean retriesWithoutDrain(NodePlanBuilder work, Instant time) {
    DrainRecord drain = work.rollout().drain();
    boolean old = drain.makesRoom() && drain.foundFull().isBefore(time);
    if (old) {
      work.put(work.rollout().withDrain(drain.withFoundFull(Instant.EPOCH)));
    }
    return old;
  }

  private static Instant lastEdit(NodeContext node) {
    CurrentRevision revision = node.context().revision();
    return revision
        .stored()
        .find(revision.id())
        .map(each -> each.state().started())
        .orElse(Instant.EPOCH);
  }

  /// Requests a recheck if the drift was found long ago, or before an edit such as the one that
  /// enabled repairs. Someone may have corrected the host since.
  private static boolean confirmsDrift(NodeContext node, NodePlanBuilder work) {
    Instant edited = lastEdit(node);
    boolean waits = false;
    for (PendingInspection recheck : Rechecks.of(node)) {
      PackageInspections stored = node.inspections(recheck.spec());
      Instant found = recheck.last().at();
      if (recheck.spec().inspection().repairDue()
          && (found.isBefore(edited)
              || found.plus(MAX_AGE_AT_CORDON).isBefore(node.context().now()))) {
        work.put(
            recheck.spec().ref(),
            stored.toBuilder()
                .requested(Math.max(stored.requested(), stored.answered() + 1))
                .build());
        waits = true;
      }
    }
    return waits;
  }

  /// Whether a stage has run since `needs-interrupt` answered `interrupt`. Asking again could miss
  /// the changes that the stage has made.
  private static boolean answerIsFinal(NodeContext node) {
    return node.packages().values().stream()
        .filter(
            spec -> node.inspections(spec).interruptRequired() && !spec.inspection().repairDue())
        .anyMatch(
            spec ->
                Optional.ofNullable(node.entries().get(spec.ref()))
                    .filter(
                        entry ->
                            !entry.configOutdated(spec)
                                && PackageProgress.owesInterrupt(spec, entry, List.of()))
                    .isPresent());
  }

  /// Drops the results of these inspections if even the latest is too old.
  private static boolean expire(NodeContext node, NodePlanBuilder work, Inspection... kinds) {
    boolean old =
        node.inspections().packages().values().stream()
            .flatMap(each -> Stream.of(kinds).map(each::latest))
            .filter(InspectionResult::present)
            .map(InspectionResult::at)
            .max(Comparator.naturalOrder())
            .filter(latest -> latest.plus(MAX_AGE_AT_CORDON).isBefore(node.context().now()))
            .isPresent();
    if (old) {
      for (PackageRef ref : node.inspections().packages().keySet()) {
        work.put(ref, work.inspections(ref).without(kinds));
        work.resultApplied(ref);
      }
    }
    return old;
  }

  /// Updates the node's inspection results and repair counts. Call after the stages are planned, so
  /// that these changes are in the same patch as the package records.
  public static void run(
      NodeContext node, NodePlanBuilder work, InspectionSchedule.Turn turn, Instant repairRound) {
    if (node.rollout().drain().makesRoom() && !work.staysUnschedulable()) {
      retriesWithoutDrain(work, lastEdit(node));
    }
    for (PackageRef ref : work.rollout().inspections().packages().keySet()) {
      PackageSpec spec = node.packages().get(ref.name());
      PackageInspections stored = work.inspections(ref);
      if (stored.requested() != 0
          && (turn == InspectionSchedule.Turn.DECLINE_REQUESTS
              || Rechecks.of(node).stream().noneMatch(each -> each.spec().ref().equals(ref)))) {
        stored = stored.toBuilder().requested(0).build();
      }
      if (spec == null
          || !PackageProgress.active(spec, work.entries(), node.context().view().deleting())) {
        work.put(ref, PackageInspections.NONE);
      } else if (!spec.ref().equals(ref)) {
        // Keep another version's results if it may run next, as when an earlier version is
        // uninstalled after this one.
        boolean upcoming = node.context().wants(ref) || node.context().uninstalls(spec);
        work.put(ref, upcoming ? stored : PackageInspections.NONE);
      } else if (spec.inspection().repairDue()) {
        work.put(ref, repairDue(node, work, spec, stored, repairRound));
      } else if (!node.context().uninstalls(spec)
          && PackageProgress.done(spec, work.entries(), List.of())) {
        work.put(ref, done(node, spec, withoutRollout(stored)));
      } else {
        work.put(ref, inProgress(node, work, ref, stored));
      }
    }
  }

  private static PackageInspections repairDue(
      NodeContext node,
      NodePlanBuilder work,
      PackageSpec spec,
      PackageInspections stored,
      Instant round) {
    if (Objects.equals(work.entries().get(spec.ref()), node.entries().get(spec.ref()))) {
      return stored;
    }
    int count = stored.repairs().count() + 1;
    work.emit(
        EventType.REPAIR_STARTED,
        "Package [%s] on node [%s] runs again to repair its drift (repair %d of at most %d)"
            .formatted(spec.ref().shown(), node.name(), count, Repairs.LIMIT));
    return stored.with(
        new Repairs(count, true, node.context().now().truncatedTo(ChronoUnit.SECONDS), round));
  }

  private static PackageInspections done(
      NodeContext node, PackageSpec spec, PackageInspections stored) {
    Repairs repairs = stored.repairs();
    if (repairs.running()) {
      // The repair has ended, so make a recheck due. The repair's stages do not prove that the
      // drift is gone: they skip the `recheck` steps, and may skip `post-interrupt`.
      Instant ended = node.context().now().truncatedTo(ChronoUnit.SECONDS);
      return stored
          .withRecheckExpired()
          .with(new Repairs(repairs.count(), false, ended, repairs.round()));
    }
    return stored.result(Inspection.RECHECK, spec).present()
            || (stored.drifted() && spec.inspection().rechecks())
        ? stored
        : stored.without(Inspection.RECHECK);
  }

  private static PackageInspections inProgress(
      NodeContext node, NodePlanBuilder work, PackageRef ref, PackageInspections stored) {
    PackageInspections kept =
        stored.repairs().running()
            ? stored
            : stored.withRecheckExpired().with(stored.repairs().cleared());
    PackageRecord entry = work.entries().get(ref);
    if (entry == null || entry.stage().before(Stage.CONFIG) || entry.openAt(Stage.CONFIG)) {
      kept = kept.without(Inspection.STILL_NEEDS_INTERRUPT);
    }
    // After a failed stage, drop the preflight and its pinned digests, because the fix may be a new
    // image under the same tag.
    boolean failed =
        entry != null
            && FailedStages.hasFailed(node, entry)
            && !node.context().uninstalls(Objects.requireNonNull(node.packages().get(ref.name())));
    return failed ? kept.without(Inspection.PREFLIGHT) : kept;
  }

  private static PackageInspections withoutRollout(PackageInspections stored) {
    return stored.without(
        Inspection.PREFLIGHT, Inspection.NEEDS_INTERRUPT, Inspection.STILL_NEEDS_INTERRUPT);
  }
}
