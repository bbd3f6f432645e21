package io.nodewright.engine.internal.plan.job;

import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.PackageSpec;
import java.util.Optional;

/// What a suspended Job waits for. Its step restarts, and the cordon may have been lifted during
/// the pause, so it needs the same conditions as a new Job.
public final class Resumption {

  private final NodeContext node;

  public Resumption(NodeContext node) {
    this.node = node;
  }

  /// Whether it may continue now.
  boolean may(JobFacts job) {
    return inTheWay(job).isEmpty() && !waitsForDrain(job);
  }

  /// A Job in progress beside which it may not run: an interrupt is alone on its node.
  Optional<JobFacts> inTheWay(JobFacts job) {
    boolean interrupts = job.key().stage().isInterrupt();
    return node.jobs().stream()
        .filter(JobFacts::active)
        .filter(other -> interrupts || other.key().stage().isInterrupt())
        .findFirst();
  }

  /// Whether its node is to become quiet first.
  public boolean waitsForDrain(JobFacts job) {
    for (PackageSpec spec : node.drain().gated()) {
      if (spec.ref().equals(job.key().ref()) || job.covers().contains(spec.ref())) {
        return !node.drain().ready();
      }
    }
    return false;
  }
}
