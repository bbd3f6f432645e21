package io.nodewright.engine.internal.admission;

import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.RetriedJob;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.snapshot.NodeOrder;
import io.nodewright.engine.status.Verdict;
import java.time.Instant;

/// Lets batches continue without a node that has no room for a stage, until its next try.
public final class FullNodeCheck {
  private FullNodeCheck() {}

  public static Admission check(NodeContext node) {
    for (RetriedJob job : RetriedJob.of(node)) {
      Instant retryAt = job.retry().retryAt();
      if (job.retry().nodeFull()
          && node.context().now().isBefore(retryAt)
          && mayBeOvertaken(node, job.key())) {
        Verdict wait = job.waitReason();
        return new Admission.Held(
            Admission.Effect.BLOCK,
            wait.reason(),
            wait.message(),
            wait.remedy(),
            wait.since(),
            retryAt);
      }
    }
    return Admission.OPEN;
  }

  /// Packages rely on the node with `SKYHOOK_NODE_ORDER` 0 being the first to run.
  private static boolean mayBeOvertaken(NodeContext node, JobKey key) {
    NodeOrder order = node.rollout().orders().get(key.ref().name());
    return !node.record().cordons()
        && !node.anyOpenJob()
        && !key.inspects()
        && (order == null || order.number() != 0);
  }
}
