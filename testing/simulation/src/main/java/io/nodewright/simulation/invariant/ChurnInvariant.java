package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.server.Change;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// `V-churn`: whatever other controllers do, the Jobs created for one node and stage are bounded
/// per hour, and a stage that makes no progress is reported.
final class ChurnInvariant implements Invariant {
  private static final int MAX_PER_HOUR = 30;
  private static final int REPORTED_FROM = 12;

  /// When the Jobs of the last hour were created, since the last one that succeeded.
  private final Map<JobKey, List<Instant>> created = new HashMap<>();

  private final Map<String, Instant> lastReport = new HashMap<>();

  @Override
  public String id() {
    return "V-churn";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    if (change.after() instanceof NodeWright stored
        && !context.state().views().nodeWright(stored).status().waits().isEmpty()) {
      lastReport.put(change.name(), change.at());
    }
    if (change.after() instanceof Job stored) {
      context
          .state()
          .views()
          .job(stored)
          .filter(job -> job.phase() instanceof JobPhase.Complete)
          .ifPresent(job -> created.remove(job.key()));
    }
    // Rechecks repeat as often as their schedule says.
    context
        .createdJobOrInspection(change)
        .map(JobFacts::key)
        .filter(key -> key.inspection() != Inspection.RECHECK)
        .ifPresent(key -> check(context, key, findings));
  }

  private void check(CheckContext context, JobKey key, Findings findings) {
    findings.checked(id());
    List<Instant> times = created.computeIfAbsent(key, _ -> new ArrayList<>());
    times.removeIf(context.at().minus(Duration.ofHours(1))::isAfter);
    times.add(context.at());
    NodeWrightView owner = context.state().nodeWrights().get(key.nodeWright());
    boolean silent =
        owner != null
            && owner.status().waits().isEmpty()
            && lastReport.getOrDefault(key.nodeWright(), Instant.MIN).isBefore(times.getFirst());
    if (times.size() > MAX_PER_HOUR || (times.size() >= REPORTED_FROM && silent)) {
      findings.violated(
          id(),
          context.at(),
          "%d Jobs for %s since %s%s"
              .formatted(
                  times.size(), key, times.getFirst(), silent ? ", and no wait is published" : ""));
    }
  }
}
