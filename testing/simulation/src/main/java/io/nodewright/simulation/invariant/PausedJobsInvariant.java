package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.simulation.operator.ClientNames;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.util.List;
import java.util.Optional;

/// Invariant `V-hold`: no Job is created and no Pod is evicted on an ignored node, or for a paused
/// or disabled NodeWright. No Job is resumed while its NodeWright is paused.
final class PausedJobsInvariant implements Invariant {

  @Override
  public String id() {
    return "V-hold";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    if (change.kind() == Kind.POD) {
      pod(context, change, findings);
    }
    if (change.kind() != Kind.JOB
        || !CheckContext.byOperator(change)
        || !(change.after() instanceof Job after)) {
      return;
    }
    Optional<JobFacts> job = context.state().views().job(after);
    boolean created = change.before() == null;
    boolean resumed =
        change.before() instanceof Job before
            && Boolean.TRUE.equals(before.getSpec().getSuspend())
            && !Boolean.TRUE.equals(after.getSpec().getSuspend());
    if (job.isEmpty() || (!created && !resumed)) {
      return;
    }
    findings.checked(id());
    String nodeWright = job.get().key().nodeWright();
    String node = job.get().key().node();
    List<TrackedFlag> holds =
        created
            ? List.of(
                TrackedFlag.paused(nodeWright),
                TrackedFlag.disabled(nodeWright),
                TrackedFlag.ignored(node))
            : List.of(TrackedFlag.paused(nodeWright));
    for (TrackedFlag fact : holds) {
      if (context.known(fact)) {
        findings.violated(
            id(),
            context.at(),
            "%s is %s, though %s".formatted(change.name(), created ? "created" : "resumed", fact));
      }
    }
  }

  private void pod(CheckContext context, Change<?> change, Findings findings) {
    Optional<String> nodeWright = ClientNames.nodeWright(change.who());
    if (nodeWright.isEmpty()
        || !(change.before() instanceof Pod before)
        || !WorkloadPods.isWorkload(before)
        || before.getMetadata().getDeletionTimestamp() != null) {
      return;
    }
    findings.checked(id());
    for (TrackedFlag fact :
        List.of(
            TrackedFlag.paused(nodeWright.get()),
            TrackedFlag.disabled(nodeWright.get()),
            TrackedFlag.ignored(before.getSpec().getNodeName()))) {
      if (context.known(fact)) {
        findings.violated(
            id(),
            context.at(),
            "%s is evicted or deleted, though %s".formatted(change.name(), fact));
      }
    }
  }
}
