package io.nodewright.simulation.invariant;

import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.simulation.server.Change;

/// Invariant `V-exclusive`: while an interrupt Job is active, no other Job of the operator is
/// active on its node.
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
    for (JobFacts other : context.state().jobs()) {
      if (other.name().equals(job.name())) {
        continue;
      }
      boolean interrupts = job.key().stage().isInterrupt() || other.key().stage().isInterrupt();
      if (!interrupts || !other.key().node().equals(job.key().node())) {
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
}
