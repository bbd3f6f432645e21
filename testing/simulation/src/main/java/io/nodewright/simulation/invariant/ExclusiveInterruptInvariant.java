package io.nodewright.simulation.invariant;

import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.simulation.server.Change;

/// Invariant `V-exclusive`: while an interrupt or recheck Job is active, no other Job of the
/// operator is active on its node.
final class ExclusiveInterruptInvariant implements Invariant {

  @Override
  public String id() {
    return "V-exclusive";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    JobFacts job = context.releasedJob(change).orElse(null);
    if (job == null || !CheckContext.byOperator(change)) {
      return;
    }
    for (JobFacts other : context.state().jobsAndInspections()) {
      if (other.name().equals(job.name())) {
        continue;
      }
      if (!(runsAlone(job) || runsAlone(other)) || !other.key().node().equals(job.key().node())) {
        continue;
      }
      findings.checked(id());
      if (other.unfinished() && !other.suspended() && context.knewLatest("Job", other.name())) {
        findings.violated(
            id(),
            context.at(),
            "%s starts on %s while %s runs".formatted(job.name(), job.key().node(), other.name()));
      }
    }
  }

  private static boolean runsAlone(JobFacts job) {
    return job.key().stage().isInterrupt() || job.key().inspection() == Inspection.RECHECK;
  }
}
