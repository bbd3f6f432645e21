package io.nodewright.engine.internal.plan.stage;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.internal.facts.KubeletRejection;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.RetriedJob;
import io.nodewright.engine.internal.plan.job.JobBackOff;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.PodRejection;
import io.nodewright.engine.lifecycle.Resources;
import io.nodewright.engine.snapshot.JobRetry;
import java.time.Duration;

/// Retries a stage whose pod is rejected. On a node without room, every second Job requests no CPU
/// or memory. A LimitRange may forbid that, so the others keep the namespace's defaults.
final class PodRejections {
  /// The Job controller replaces a failed pod after ten seconds, and that one may run unseen.
  private static final Duration BEFORE_NEXT_POD = Duration.ofSeconds(5);

  private PodRejections() {}

  /// The package, with the resources that its stage's next Job asks for.
  static PackageSpec withRequests(NodeContext node, PackageSpec spec, JobKey key) {
    return requestsNothing(node, key, 1)
        ? spec.toBuilder().resources(new Resources.Unreserved()).build()
        : spec;
  }

  static void review(NodeContext node, NodePlanBuilder work, JobFacts job) {
    if (job.processed() || job.key().stage().isInterrupt()) {
      return;
    }
    JobBackOff backOff = new JobBackOff(node, work);
    KubeletRejection rejection = KubeletRejection.of(job).orElse(null);
    if (rejection != null && !job.unfinished()) {
      backOff.rejected(job, rejection);
    } else if (rejection != null
        && job.active()
        && rejection.lacksCapacity()
        && node.context().now().isBefore(rejection.at().plus(BEFORE_NEXT_POD))) {
      backOff.rejected(job, rejection);
      discard(work, job, "the node has no room for its pod");
    } else if (job.active()
        && job.attempts().isEmpty()
        && PodRejection.of(job.notes()).isPresent()
        && requestsNothing(node, job.key(), 0)) {
      discard(work, job, "the API server may be rejecting a pod that requests nothing");
    }
  }

  /// @param ahead 0 for the latest Job, and 1 for the next
  private static boolean requestsNothing(NodeContext node, JobKey key, int ahead) {
    JobRetry retry = node.rollout().retries().get(RetriedJob.id(key));
    PackageSpec spec = node.packages().get(key.ref().name());
    return retry != null
        && retry.lacksCapacity()
        && (retry.count() + ahead) % 2 == 1
        && spec != null
        && spec.resources() instanceof Resources.Unset;
  }

  private static void discard(NodePlanBuilder work, JobFacts job, String why) {
    work.first(new Action.DeleteJob(job, why));
    work.discarded(job);
  }
}
