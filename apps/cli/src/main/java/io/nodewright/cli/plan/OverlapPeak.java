package io.nodewright.cli.plan;

import io.nodewright.engine.ordering.Sequencing;
import io.nodewright.engine.snapshot.NodeWrightSpec;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The most nodes that can be down at once, whatever the timing. The forecast's own count can be
/// too low, because its nodes advance in lockstep, while real nodes, compartments and NodeWrights
/// overlap until a budget is full.
final class OverlapPeak {

  private OverlapPeak() {}

  /// @param limit how many of the `interrupted` nodes this rollout alone can have down
  private record Share(NodeWrightSpec spec, Set<String> interrupted, int limit) {

    boolean mayRunAt(long priority) {
      return spec.priority() == priority
          || (spec.priority() < priority && spec.sequencing() != Sequencing.ALL);
    }
  }

  static int of(Collection<RolloutLog> rollouts, ClusterModel cluster, Instant start) {
    List<RolloutLog> working = rollouts.stream().filter(RolloutLog::ranStages).toList();
    List<Share> shares = working.stream().map(log -> share(log, working.size(), cluster)).toList();
    return shares.stream().mapToInt(last -> together(shares, last, cluster, start)).max().orElse(0);
  }

  private static Share share(RolloutLog log, int rollouts, ClusterModel cluster) {
    NodeWrightSpec spec = log.nodeWright().spec();
    Set<String> interrupted = log.interruptedNodes().collect(Collectors.toSet());
    // Beside another rollout, timing decides how full a batch gets.
    boolean batchesKnown =
        !spec.deploymentPolicy().isEmpty()
            || (rollouts == 1 && !spec.rollout().scheduling().rolling());
    int limit =
        batchesKnown
            ? largestBatches(log, interrupted)
            : spec.budget().ceiling(cluster.nodes().selectedBy(log.nodeWright()).size());
    return new Share(spec, interrupted, Math.min(limit, interrupted.size()));
  }

  /// The sum of each compartment's largest batch.
  private static int largestBatches(RolloutLog log, Set<String> interrupted) {
    Map<String, Integer> largest = new HashMap<>();
    for (Plan.Batch batch : log.batches()) {
      int down = (int) batch.nodes().stream().filter(interrupted::contains).count();
      largest.merge(batch.compartment(), down, Math::max);
    }
    return largest.values().stream().reduce(0, Integer::sum);
  }

  /// The peak while `last` has the highest priority value of the running rollouts.
  private static int together(List<Share> shares, Share last, ClusterModel cluster, Instant start) {
    Set<String> interrupted = new HashSet<>();
    int budgets = 0;
    for (Share share : shares) {
      if (share.mayRunAt(last.spec().priority())) {
        interrupted.addAll(share.interrupted());
        budgets += share.limit();
      }
    }
    return Math.min(
        budgets,
        cluster.maintenance().mostDown(interrupted, cluster.nodes().all().values(), start));
  }
}
