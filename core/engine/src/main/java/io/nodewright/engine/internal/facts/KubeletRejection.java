package io.nodewright.engine.internal.facts;

import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.AttemptClass;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.snapshot.JobRetry;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Verdict;
import java.time.Instant;
import java.util.Optional;

/// Why a kubelet did not admit a pod.
public record KubeletRejection(String reason, String message, Instant at) {
  /// The rejection of the Job's last pod, if the kubelet has admitted none.
  public static Optional<KubeletRejection> of(JobFacts job) {
    return job.attempts().isEmpty() || !job.attempts().stream().allMatch(pod -> of(pod).isPresent())
        ? Optional.empty()
        : of(job.attempts().getLast());
  }

  public static Optional<KubeletRejection> of(Attempt pod) {
    return AttemptClass.of(pod) == AttemptClass.REFUSED && !pod.reason().isEmpty()
        ? Optional.of(new KubeletRejection(pod.reason(), pod.message(), pod.created()))
        : Optional.empty();
  }

  public boolean lacksCapacity() {
    return JobRetry.lacksCapacity(reason);
  }

  /// Whether the kubelet admits no pod because of a graceful node shutdown.
  public boolean shuttingDown() {
    return reason.equals("NodeShutdown");
  }

  /// The wait of `what`, such as `stage apply`
  public Verdict waitReason(JobKey key, String what, Instant since) {
    return new Verdict(
        key.node(),
        key.ref().name(),
        Verdict.Reason.POD_REJECTED,
        "the kubelet rejected the pod of %s: %s: %s".formatted(what, reason, message),
        new Since.At(since),
        remedy());
  }

  private String remedy() {
    if (shuttingDown()) {
      return "wait for the node to return, or restart its kubelet if the shutdown was cancelled";
    }
    if (reason.equals("OutOfpods")) {
      return "move a pod off the node, or ignore the node";
    }
    return lacksCapacity()
        ? "free capacity on the node, or lower the package's resources"
        : "fix the reported error on the node";
  }
}
