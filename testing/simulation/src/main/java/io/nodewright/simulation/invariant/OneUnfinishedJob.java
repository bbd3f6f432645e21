package io.nodewright.simulation.invariant;

import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.simulation.operator.Writer;
import io.nodewright.simulation.server.Change;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// V-one-job: a NodeWright has at most one unfinished Job for each package and node. A create that
/// a frozen leader had already sent is exempt, because no precondition can reject it.
final class OneUnfinishedJob implements Invariant {

  private final Map<String, Created> creators = new HashMap<>();

  @Override
  public String id() {
    return "V-one-job";
  }

  @Override
  public void changed(Moment moment, Change<?> change, Findings findings) {
    Optional<JobFacts> job = moment.createdJob(change);
    if (job.isEmpty()) {
      return;
    }
    findings.checked(id());
    String process = Writer.process(change.who());
    moment.state().jobs().stream()
        .filter(other -> other.unfinished() && same(other, job.get()))
        .filter(other -> !ofNextLeader(other, process, moment))
        .findFirst()
        .ifPresent(
            other ->
                findings.violated(
                    id(),
                    moment.at(),
                    "%s is created while %s is unfinished".formatted(change.name(), other.name())));
    creators.put(change.name(), new Created(process, moment.at()));
  }

  private boolean ofNextLeader(JobFacts other, String process, Moment moment) {
    Created created = creators.get(other.name());
    return created != null
        && !created.process.equals(process)
        && created.at.isAfter(moment.decidedAt());
  }

  private static boolean same(JobFacts one, JobFacts other) {
    return one.key().nodeWright().equals(other.key().nodeWright())
        && one.key().ref().name().equals(other.key().ref().name())
        && one.key().node().equals(other.key().node());
  }

  private record Created(String process, Instant at) {}
}
