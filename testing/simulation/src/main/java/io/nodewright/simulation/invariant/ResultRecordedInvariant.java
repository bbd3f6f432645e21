package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.util.Optional;

/// Invariant `V-result-first`: a Job's result is stored on the Node before the Job gets its
/// `state-recorded` annotation. Otherwise the stage could remain in progress forever.
final class ResultRecordedInvariant implements Invariant {

  @Override
  public String id() {
    return "V-result-first";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    if (change.kind() != Kind.JOB
        || !CheckContext.byOperator(change)
        || !(change.before() instanceof Job before)
        || !(change.after() instanceof Job after)
        || marked(before)
        || !marked(after)) {
      return;
    }
    Optional<JobFacts> job =
        context
            .state()
            .views()
            .job(after)
            .filter(facts -> facts.phase() instanceof JobPhase.Complete);
    if (job.isEmpty()) {
      return;
    }
    JobKey key = job.get().key();
    Node node = context.state().nodes().get(key.node());
    if (node == null || !context.knewLatest("Node", key.node())) {
      return;
    }
    findings.checked(id());
    PackageRecord entry = context.state().entries(node, key.nodeWright()).get(key.ref());
    if (entry != null && entry.stage() == key.stage() && entry.state().open()) {
      findings.violated(
          id(),
          context.at(),
          "%s is marked while %s of %s is still open on %s"
              .formatted(change.name(), key.stage().word(), key.ref(), key.node()));
    }
  }

  private static boolean marked(HasMetadata job) {
    return NullDefaults.map(job.getMetadata().getAnnotations()).containsKey(Keys.STATE_RECORDED);
  }
}
