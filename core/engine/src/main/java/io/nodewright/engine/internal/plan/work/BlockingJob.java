package io.nodewright.engine.internal.plan.work;

import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.util.Optional;

/// Describes a Job, or a pod without one, that must end before other work can start.
public record BlockingJob(JobFacts job) {
  /// The wait for a Job that counts as complete, but still has to be deleted.
  public static Optional<Verdict> sidecarWait(NodeContext node) {
    return node.ownJobs().stream()
        .filter(JobFacts::heldOpenBySidecar)
        .findFirst()
        .map(
            job ->
                new BlockingJob(job)
                    .waitReason(
                        "", Reason.WAITS_FOR_JOB_TO_GO, "stopping an injected container of %s"));
  }

  /// The wait reason for work that this Job or pod blocks.
  ///
  /// @param format the cause, with `%s` for the Job
  public Verdict waitReason(String packageName, Reason reason, String format) {
    if (leftover()) {
      return leftoverPod(packageName);
    }
    String shown =
        job.phase() instanceof JobPhase.Lost
            ? "Pod %s, whose Job was deleted,".formatted(job.name())
            : "Job " + job.name();
    String remedy =
        job.attempts().stream()
            .filter(pod -> job.deleting() && pod.deleting())
            .findFirst()
            .map(
                pod ->
                    "Pod %s cannot terminate while its node is down; if the node will not return, delete the Node"
                        .formatted(pod.pod()))
            .orElse("");
    return verdict(packageName, reason, format.formatted(shown), remedy);
  }

  /// Whether this is a stray pod: it has our labels but no Job, and is not being deleted.
  public boolean leftover() {
    return job.phase() instanceof JobPhase.Lost
        // An empty UID means that the pod has no owner. A pod with an owner is not stray: its Job
        // is not cached yet, or was deleted and the pod will be garbage collected.
        && job.uid().isEmpty()
        && job.attempts().stream().noneMatch(Attempt::deleting);
  }

  public Verdict leftoverPod(String packageName) {
    return verdict(
        packageName,
        Reason.LEFTOVER_POD,
        "Pod %s has the labels of a package pod but no Job, and may still be changing the host"
            .formatted(job.name()),
        "wait for it to finish, or delete Pod " + job.name());
  }

  public Verdict verdict(String packageName, Reason reason, String cause, String remedy) {
    return new Verdict(
        job.key().node(), packageName, reason, cause, new Since.At(job.created()), remedy);
  }
}
