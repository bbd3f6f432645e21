package io.nodewright.engine.internal.plan.inspection;

import io.nodewright.engine.action.EventType;
import io.nodewright.engine.inspection.InspectionOutcome;
import io.nodewright.engine.inspection.InspectionResult;
import io.nodewright.engine.inspection.PackageInspections;
import io.nodewright.engine.inspection.PackageInspectionsBuilder;
import io.nodewright.engine.inspection.Repairs;
import io.nodewright.engine.inspection.UpdateReport;
import io.nodewright.engine.internal.facts.NodeAnnotationSizeLimit;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.PendingInspection;
import io.nodewright.engine.internal.plan.job.JobBackOff;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.status.Texts;
import java.time.Instant;

/// Stores an inspection's result on the Node, and emits an event if the outcome has changed.
final class InspectionRecorder {
  /// Limits on stored messages, in characters. They are low, because every client that watches
  /// Nodes receives the messages.
  private static final int MAX_MESSAGE = 700;

  private static final int MAX_MESSAGES_PER_NODE = 7000;

  private InspectionRecorder() {}

  static void record(
      PendingInspection inspection, InspectionJobResult evidence, NodePlanBuilder work) {
    NodeContext node = inspection.node();
    PackageSpec spec = inspection.spec();
    int room = Math.min(MAX_MESSAGES_PER_NODE, NodeAnnotationSizeLimit.roomForMessages(node));
    String message =
        Texts.abridged(evidence.message(), Math.min(MAX_MESSAGE, room / node.packages().size()));
    InspectionResult result =
        result(
            inspection,
            evidence.outcome(),
            message,
            room < MAX_MESSAGES_PER_NODE ? evidence.updates().withoutNames() : evidence.updates());
    PackageInspections stored = work.inspections(spec.ref()).with(inspection.kind(), result);
    if (inspection.kind() == Inspection.RECHECK
        && (result.updates().has(UpdateReport.Kind.PENDING)
            || result.outcome() == InspectionOutcome.CLEAN)) {
      // New updates may not need the drain that a repair is waiting for, and a clean host needs
      // none.
      stored = stored.without(Inspection.NEEDS_INTERRUPT);
    }
    PackageInspectionsBuilder next = stored.toBuilder();
    if (inspection.kind() == Inspection.PREFLIGHT) {
      next.pulledImages(evidence.pulledImages());
    }
    if (inspection.requested()) {
      next.answered(stored.requested()).requested(0);
    }
    next.repairs(repairsAfter(evidence, stored.repairs(), spec, result.at()));
    work.put(spec.ref(), next.build());
    new JobBackOff(node, work).clear(inspection.key());
    if (result.outcome() != inspection.last().outcome()) {
      emit(inspection, result, work);
    }
  }

  private static InspectionResult result(
      PendingInspection inspection,
      InspectionOutcome outcome,
      String message,
      UpdateReport updates) {
    InspectionResult last = inspection.last();
    String hash = InspectionResult.hash(inspection.kind(), inspection.spec());
    Instant now = inspection.node().context().now();
    if (outcome == InspectionOutcome.UNKNOWN && last.updates().rebootSince().isPresent()) {
      return last.next(
              hash,
              last.outcome(),
              "a reboot is still due, but the last check failed: " + message,
              now)
          .with(last.updates().unreadable());
    }
    InspectionResult next = last.next(hash, outcome, message, now);
    // Updates that appear while a reboot waits are new drift.
    boolean fresh =
        updates.has(UpdateReport.Kind.PENDING) && !last.updates().has(UpdateReport.Kind.PENDING);
    return new InspectionResult(
        hash,
        outcome,
        fresh ? next.at() : next.since(),
        next.at(),
        message,
        updates.after(last.updates()));
  }

  /// The repair history after an inspection. The count is reset once the host has stayed free of
  /// drift, or if recurring drift (`outdated`) follows a repair that worked.
  private static Repairs repairsAfter(
      InspectionJobResult evidence, Repairs repairs, PackageSpec spec, Instant at) {
    if (evidence.outcome() == InspectionOutcome.CLEAN) {
      Instant stable =
          repairs
              .last()
              .plus(spec.inspection().recheckEvery().multipliedBy(Repairs.STABLE_INTERVALS));
      return at.isBefore(stable) ? repairs.asVerified() : repairs.cleared();
    }
    return evidence.recurring() && repairs.verified() ? repairs.cleared() : repairs;
  }

  private static void emit(
      PendingInspection inspection, InspectionResult result, NodePlanBuilder work) {
    PackageSpec spec = inspection.spec();
    String subject =
        "Package [%s] on node [%s] ".formatted(spec.ref().shown(), inspection.node().name());
    String cause = result.message().isEmpty() ? "" : ": " + result.message();
    switch (result.outcome()) {
      case INVALID -> work.emit(EventType.PREFLIGHT_FAILED, subject + "cannot run" + cause);
      case INTERRUPT ->
          work.emit(EventType.INTERRUPT_REQUIRED, subject + "needs its interrupt" + cause);
      case UNKNOWN -> work.emit(EventType.RECHECK_FAILED, subject + "could not be checked" + cause);
      case DRIFTED -> {
        if (spec.inspection().repairs() && work.inspections(spec.ref()).repairs().exhausted()) {
          work.emit(
              EventType.REPAIRS_EXHAUSTED,
              subject
                  + "has drifted again after %d repairs, and is no longer repaired"
                      .formatted(Repairs.LIMIT)
                  + cause);
        } else {
          work.emit(EventType.DRIFT_DETECTED, subject + "has drifted" + cause);
        }
      }
      case NONE, VALID, LIVE, DRAIN, CLEAN -> {}
    }
  }
}
