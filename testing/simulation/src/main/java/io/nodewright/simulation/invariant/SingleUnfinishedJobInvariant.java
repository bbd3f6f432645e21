package io.nodewright.simulation.invariant;

import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.simulation.operator.ClientNames;
import io.nodewright.simulation.server.Change;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Invariant `V-one-job`: a NodeWright has at most one unfinished Job for each package and node. A
/// delayed create request from the previous leader is exempt, because no precondition can reject
/// it.
final class SingleUnfinishedJobInvariant implements Invariant {

  private final Map<String, JobCreation> creators = new HashMap<>();

  @Override
  public String id() {
    return "V-one-job";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    Optional<JobFacts> job = context.createdJobOrInspection(change);
    if (job.isEmpty()) {
      return;
    }
    findings.checked(id());
    String process = ClientNames.process(change.who());
    context.state().jobsAndInspections().stream()
        .filter(other -> other.unfinished() && same(other, job.get()))
        .filter(other -> !ofNextLeader(other, process, context))
        .findFirst()
        .ifPresent(
            other ->
                findings.violated(
                    id(),
                    context.at(),
                    "%s is created while %s is unfinished".formatted(change.name(), other.name())));
    creators.put(change.name(), new JobCreation(process, context.at()));
  }

  private boolean ofNextLeader(JobFacts other, String process, CheckContext context) {
    JobCreation created = creators.get(other.name());
    return created != null
        && !created.process.equals(process)
        && created.at.isAfter(context.decidedAt());
  }

  private static boolean same(JobFacts one, JobFacts other) {
    return one.key().nodeWright().equals(other.key().nodeWright())
        && one.key().ref().name().equals(other.key().ref().name())
        && one.key().node().equals(other.key().node());
  }

  private record JobCreation(String process, Instant at) {}
}
