package io.nodewright.engine.internal.facts;

import io.nodewright.engine.inspection.InspectionOutcome;
import io.nodewright.engine.inspection.InspectionResult;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A preflight, `needs-interrupt` step or recheck that a node has yet to run for one package.
///
/// @param stages the stages whose steps are validated or checked
public record PendingInspection(
    NodeContext node, Inspection kind, PackageSpec spec, List<Stage> stages) {
  private static final Duration MIN_BACK_OFF = Duration.ofSeconds(30);
  private static final Duration MAX_BACK_OFF = Duration.ofMinutes(5);

  public JobKey key() {
    return JobKey.of(node.context().name(), spec.ref(), kind, node.name());
  }

  public InspectionResult last() {
    return node.inspections(spec).result(kind, spec);
  }

  /// The ID for the inspection's Job. It changes with the package and with each stored result, so
  /// that a Job's result counts only once.
  public String id() {
    return InspectionResult.hash(kind, spec)
        + "-"
        + last().at().getEpochSecond()
        + (requested() ? "-" + node.inspections(spec).requested() : "");
  }

  /// Whether this recheck was requested, by `kubectl nodewright verify` or to confirm old drift
  /// before a repair.
  public boolean requested() {
    return kind == Inspection.RECHECK && node.inspections(spec).requested() != 0;
  }

  /// Whether this recheck skips the schedule: it was requested, or the package has changed since it
  /// drifted.
  public boolean urgent() {
    return requested() || (node.inspections(spec).drifted() && !last().present());
  }

  /// Whether the last attempt showed that the package cannot run on the node.
  public boolean failed() {
    return last().outcome() == InspectionOutcome.INVALID;
  }

  /// Whether a full node may be drained for it. A preflight must precede the drain.
  public boolean mayDrainForRoom() {
    return (kind == Inspection.NEEDS_INTERRUPT || kind == Inspection.STILL_NEEDS_INTERRUPT)
        && !failed();
  }

  public Optional<JobFacts> job() {
    return node.ownInspections().stream()
        .filter(
            job ->
                !job.deleting()
                    && job.key().equals(key())
                    && job.ownerUid().equals(node.context().view().uid())
                    && job.template().inspectionId().equals(id()))
        .findFirst();
  }

  /// The earliest time to start the inspection.
  public Instant dueAt() {
    if (kind == Inspection.RECHECK) {
      return urgent() ? Instant.EPOCH : node.rechecks().nextAt(spec);
    }
    InspectionResult last = last();
    long failing = Duration.between(last.since(), last.at()).toSeconds();
    return failed()
        ? last.at()
            .plusSeconds(Math.clamp(failing, MIN_BACK_OFF.toSeconds(), MAX_BACK_OFF.toSeconds()))
        : Instant.EPOCH;
  }

  /// Whether the inspection can start now: it is due, its result fits on the node, no Job blocks
  /// it, and the package's ConfigMap is up to date.
  public boolean ready() {
    return !dueAt().isAfter(node.context().now())
        && blockingJob().isEmpty()
        && fits()
        && node.context()
            .configMap(spec.ref())
            .filter(map -> map.data().equals(spec.configMap()))
            .isPresent();
  }

  /// Whether the node's annotations have room for its result.
  public boolean fits() {
    return NodeAnnotationSizeLimit.fitsResult(node, kind, spec);
  }

  /// A Job that keeps the inspection from starting: its own, or another that must end first.
  public Optional<JobFacts> blockingJob() {
    return node.jobs().stream().filter(this::waitsFor).findFirst();
  }

  private boolean waitsFor(JobFacts job) {
    JobKey other = job.key();
    boolean own = other.nodeWright().equals(node.context().name());
    boolean exclusive =
        kind == Inspection.RECHECK
            || other.inspection() == Inspection.RECHECK
            || other.stage().isInterrupt()
            || (own && node.context().view().spec().serial());
    boolean samePackage = own && other.ref().name().equals(spec.name());
    return other.equals(key())
        || job.heldOpenBySidecar()
        || (exclusive && job.active())
        || (samePackage && (job.unfinished() || (!job.processed() && !job.deleting())));
  }
}
