package io.nodewright.controller.reconcile;

import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.JobFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Limits how many of a NodeWright's nodes wait for the API server or the Job controller. Nodes
/// whose pod is pulling or running do not count, so slow stages can run on a whole batch at once.
///
/// @param limit the count at which no further node starts
public record BacklogLimit(int limit) {

  /// A Job that has waited this long is considered stuck and no longer counts against the limit.
  private static final Duration STUCK_AFTER = Duration.ofMinutes(1);

  /// A lower limit for when the API server is overloaded. Never zero, so a rollout always advances.
  BacklogLimit reduced() {
    return new BacklogLimit(Math.ceilDiv(limit, 4));
  }

  /// How many more nodes may start.
  ///
  /// @param writing the nodes with requests queued or in flight
  int capacity(
      Collection<List<JobFacts>> jobsByNode, String nodeWright, Set<String> writing, Instant now) {
    Set<String> waiting = new HashSet<>(writing);
    for (List<JobFacts> jobs : jobsByNode) {
      for (JobFacts job : jobs) {
        if (!job.processed()
            && job.key().nodeWright().equals(nodeWright)
            && waitsForController(job, now)) {
          waiting.add(job.key().node());
        }
      }
    }
    return Math.max(0, limit - waiting.size());
  }

  /// Whether the Job's pod has yet to be created, or has succeeded without the result being
  /// recorded.
  private static boolean waitsForController(JobFacts job, Instant now) {
    if (job.attempts().isEmpty()) {
      return recent(job.created(), now);
    }
    Attempt pod = job.attempts().getLast();
    return pod.phase() == Attempt.Phase.SUCCEEDED
        && pod.containers().stream()
            .anyMatch(
                container ->
                    container.state() instanceof Attempt.ContainerState.Terminated end
                        && recent(end.at(), now));
  }

  /// Whether `time` is close to `now`. `time` comes from another clock and may be in the future.
  private static boolean recent(Instant time, Instant now) {
    return Duration.between(time, now).abs().compareTo(STUCK_AFTER) < 0;
  }
}
