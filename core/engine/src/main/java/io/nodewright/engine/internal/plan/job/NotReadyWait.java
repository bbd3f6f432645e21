package io.nodewright.engine.internal.plan.job;

import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.plan.work.BlockingJob;
import io.nodewright.engine.internal.shared.NodeSignals;
import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Reports a Job that cannot progress because its node is down. Only a kubelet enforces a stage's
/// timeout, so nothing else would end or explain that wait.
public final class NotReadyWait {
  /// A node is briefly NotReady when it joins the cluster or returns from a reboot.
  private static final Duration GRACE = Duration.ofMinutes(1);

  private NotReadyWait() {}

  /// When the Job starts to count as blocked; empty if its node is not the cause. An interrupt is
  /// expected to take its node down, and its Job has a deadline of its own.
  public static Optional<Instant> dueAt(NodeContext node, JobFacts job) {
    if (node.node().ready() || !job.active() || job.key().stage().isInterrupt()) {
      return Optional.empty();
    }
    // A NotReady node can still run package pods, as when the package installs its network plugin.
    boolean silent = NodeSignals.unreachable(node.node());
    List<Attempt> pods =
        job.attempts().stream()
            .filter(
                pod ->
                    pod.phase() != Attempt.Phase.FAILED && pod.phase() != Attempt.Phase.SUCCEEDED)
            .toList();
    boolean neverRan =
        pods.stream()
            .flatMap(pod -> pod.containers().stream())
            .allMatch(each -> each.state() instanceof Attempt.ContainerState.Waiting);
    return !pods.isEmpty() && (silent || neverRan)
        ? Optional.of(
            Collections.max(List.of(pods.getLast().created(), node.node().times().notReadySince()))
                .plus(GRACE))
        : Optional.empty();
  }

  /// Adds to the wait reason `usual` that the node is NotReady, if that is what delays the Job.
  static Verdict or(Verdict usual, NodeContext node, JobFacts job) {
    String cause = "the node is NotReady, and " + usual.message();
    Optional<Instant> due = dueAt(node, job).filter(at -> !at.isAfter(node.context().now()));
    if (due.isPresent()) {
      return new Verdict(
          node.name(),
          "",
          Reason.NODE_NOT_READY,
          cause,
          new Since.At(due.get().minus(GRACE)),
          PackageWaitReporter.RECOVER_NODE);
    }
    boolean mayBeDelayed =
        usual.reason() == Reason.POD_PENDING
            || (usual.reason() == Reason.RUNNING && job.key().stage().isInterrupt());
    return node.node().ready() || !mayBeDelayed
        ? usual
        : new BlockingJob(job).verdict("", usual.reason(), cause, "");
  }
}
