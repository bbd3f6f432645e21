package io.nodewright.cli.plan;

import io.nodewright.engine.action.InspectionJob;
import io.nodewright.engine.inspection.InspectionOutcome;
import io.nodewright.engine.inspection.InspectionResult;
import io.nodewright.engine.inspection.PackageInspections;
import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.lifecycle.JobTemplate;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.RolloutRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// The results that a forecast assumes for inspection Jobs, such as preflights. The real results
/// are known only after running on the host.
final class InspectionModel {
  private static final Duration BEYOND_ANY_FORECAST = Duration.ofDays(36_500);

  private InspectionModel() {}

  /// Whether the forecast runs this Job. An assumed result must not replace one that the host has
  /// reported, so the forecast skips rechecks, and inspections that already found that the package
  /// cannot run.
  static boolean runs(InspectionJob job, NodeView node) {
    JobKey key = job.key();
    PackageInspections stored =
        node.record(key.nodeWright()).rollout().value().inspections().of(key.ref());
    return key.inspection() != Inspection.RECHECK
        && stored.result(key.inspection(), job.pod().spec()).outcome() != InspectionOutcome.INVALID;
  }

  /// The node's rollout record with this recheck postponed past the end of the forecast. The last
  /// outcome is kept.
  static RolloutRecord postponed(InspectionJob job, NodeView node, Instant now) {
    RolloutRecord rollout = node.record(job.key().nodeWright()).rollout().value();
    PackageSpec spec = job.pod().spec();
    PackageInspections stored = rollout.inspections().of(spec.ref());
    InspectionResult last =
        stored.repairable()
            ? stored.latest(Inspection.RECHECK)
            : stored.result(Inspection.RECHECK, spec);
    InspectionResult later =
        last.next(
            InspectionResult.hash(Inspection.RECHECK, spec),
            last.present() ? last.outcome() : InspectionOutcome.UNKNOWN,
            last.message(),
            now.plus(BEYOND_ANY_FORECAST));
    return rollout.withInspections(
        rollout
            .inspections()
            .with(
                spec.ref(),
                stored.with(Inspection.RECHECK, later).toBuilder().requested(0).build()));
  }

  static JobTemplate template(InspectionJob job, String agentImage) {
    PackageSpec spec = job.pod().spec();
    return new JobTemplate(
        List.of(),
        spec.pulledImage(),
        spec.agentImage(agentImage),
        spec.env(),
        spec.resources(),
        job.pod().configKeys(),
        job.id());
  }

  /// @param answer that of a `needs-interrupt` step
  static JobFacts completed(JobFacts job, InspectionOutcome answer, Instant now) {
    InspectionOutcome outcome =
        switch (job.key().inspection()) {
          case PREFLIGHT -> InspectionOutcome.VALID;
          case NEEDS_INTERRUPT, STILL_NEEDS_INTERRUPT -> answer;
          case RECHECK, NONE -> throw new IllegalStateException("not forecast: " + job.key());
        };
    Attempt.Container agent =
        new Attempt.Container(
            InspectionJob.CONTAINER,
            "",
            0,
            new Attempt.ContainerState.Terminated(0, "", "result=" + outcome.word(), now));
    return job.toBuilder()
        .phase(new JobPhase.Complete(now))
        .attempts(
            List.of(
                new Attempt(
                    job.name(),
                    job.uid(),
                    now,
                    Attempt.Phase.SUCCEEDED,
                    false,
                    false,
                    "",
                    "",
                    List.of(agent))))
        .build();
  }
}
