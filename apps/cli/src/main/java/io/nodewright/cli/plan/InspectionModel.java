package io.nodewright.cli.plan;

import io.nodewright.engine.action.InspectionJob;
import io.nodewright.engine.inspection.InspectionOutcome;
import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.lifecycle.JobTemplate;
import io.nodewright.engine.lifecycle.PackageSpec;
import java.time.Instant;
import java.util.List;

/// The results that a forecast assumes for inspections, which only a host can really give.
final class InspectionModel {
  private InspectionModel() {}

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

  static JobFacts completed(JobFacts job, Instant now) {
    InspectionOutcome outcome =
        switch (job.key().inspection()) {
          case PREFLIGHT, NONE -> InspectionOutcome.VALID;
          case NEEDS_INTERRUPT, STILL_NEEDS_INTERRUPT -> InspectionOutcome.INTERRUPT;
          case RECHECK -> InspectionOutcome.CLEAN;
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
