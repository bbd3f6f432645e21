package io.nodewright.engine.internal.facts;

import io.nodewright.engine.snapshot.CordonRecord;

/// Facts about a drained node on which the API server lets no stage start.
public final class RefusedStarts {

  private RefusedStarts() {}

  /// Whether the node was given up for that reason, and nobody has acted since.
  public static boolean recorded(NodeContext node) {
    CordonRecord cordon = node.rollout().drain().cordon();
    return !cordon.refusal().isEmpty()
        && cordon.generation() == node.context().view().generation()
        && !node.context().view().rollback().active()
        && !node.ignored()
        && !node.settled()
        && !podRan(node);
  }

  /// Whether the node can return to service as it was before the NodeWright's cordon.
  public static boolean hostUnchanged(NodeContext node) {
    return node.rollout().drain().cordon().untouched()
        && !podRan(node)
        && !node.health().unhealthy();
  }

  /// Whether a Job whose result is not recorded yet has had a pod.
  public static boolean podRan(NodeContext node) {
    return node.ownJobs().stream()
        .filter(job -> !job.processed())
        .anyMatch(
            job ->
                !job.unfinished()
                    || !job.attempts().isEmpty()
                    || job.failedAttempts() > 0
                    || PodEviction.of(job).isPresent());
  }
}
