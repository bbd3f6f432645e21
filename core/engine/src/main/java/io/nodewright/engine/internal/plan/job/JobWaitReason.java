package io.nodewright.engine.internal.plan.job;

import io.nodewright.engine.internal.facts.KubeletRejection;
import io.nodewright.engine.internal.plan.work.BlockingJob;
import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.PodRejection;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.util.List;
import java.util.Optional;

/// Builds an unfinished Job's wait reason: it is running, or why its pod has not started.
final class JobWaitReason {
  private JobWaitReason() {}

  /// @param what the stage or interrupt, such as `stage apply`
  static Verdict of(JobFacts job, String what) {
    BlockingJob wait = new BlockingJob(job);
    if (job.suspended()) {
      return wait.verdict("", Reason.PAUSED, what + " is suspended", "");
    }
    Optional<String> injected = injectedInitContainer(job);
    if (injected.isPresent()) {
      return wait.verdict(
          "",
          Reason.POD_PENDING,
          what + " is waiting for the injected container " + injected.get(),
          "");
    }
    if (job.attempts().stream().anyMatch(JobWaitReason::started)) {
      return wait.verdict("", Reason.RUNNING, what + " is running", "");
    }
    if (job.attempts().isEmpty() && StuckPods.replacesEvictedPod(job)) {
      return wait.verdict(
          "",
          Reason.POD_PENDING,
          what + " lost its pod to an eviction; the Job creates another after its back-off",
          "if this repeats, stop the other tool that drains the node");
    }
    Optional<PodRejection> rejection = PodRejection.of(job.notes());
    if (job.attempts().isEmpty() && rejection.isPresent()) {
      String message = rejection.get().message();
      return wait.verdict(
          "",
          Reason.POD_REJECTED,
          what
              + " has no pod: "
              + (message.isEmpty() ? "see the events of Job " + job.name() : message),
          message.isEmpty()
              ? "fix what those events report, or check that kube-controller-manager is running"
              : "allow the pod in the operator's namespace (Pod Security, ResourceQuota, admission policies), or restore any webhook that could not be called");
    }
    Optional<KubeletRejection> refused =
        job.attempts().reversed().stream()
            .filter(pod -> pod.phase() == Attempt.Phase.FAILED)
            .findFirst()
            .flatMap(KubeletRejection::of);
    // Container states show that the kubelet has accepted a pending pod, so its rejection of an
    // earlier pod no longer matters.
    Optional<Attempt> admitted =
        job.attempts().stream()
            .filter(pod -> pod.phase() == Attempt.Phase.PENDING && !pod.containers().isEmpty())
            .findFirst();
    if (refused.isPresent() && admitted.isEmpty()) {
      return job.run().reboots() && refused.get().shuttingDown()
          ? wait.verdict("", Reason.RUNNING, what + " is waiting for the host to return", "")
          : refused.get().waitReason(job.key(), what, job.created());
    }
    String pending =
        job.attempts().isEmpty()
            ? " is waiting for its pod to be created"
            : " is waiting for its pod to start";
    return wait.verdict(
        "",
        Reason.POD_PENDING,
        what + pending + admitted.map(JobWaitReason::detail).orElse(""),
        "");
  }

  private static Optional<String> injectedInitContainer(JobFacts job) {
    List<String> own = job.template().initContainers();
    return job.attempts().stream()
        .filter(pod -> pod.phase() == Attempt.Phase.PENDING && !own.isEmpty())
        .flatMap(pod -> pod.containers().stream())
        .filter(
            each ->
                each.state() instanceof Attempt.ContainerState.Running
                    && !own.contains(each.name()))
        .map(Attempt.Container::name)
        .findFirst();
  }

  /// Whether a container has run. Steps are init containers, so a working pod is still `Pending`.
  private static boolean started(Attempt pod) {
    return switch (pod.phase()) {
      case RUNNING, SUCCEEDED, UNKNOWN -> true;
      case FAILED -> false;
      case PENDING ->
          pod.containers().stream()
              .anyMatch(
                  each ->
                      each.restarts() > 0
                          || each.state() instanceof Attempt.ContainerState.Running);
    };
  }

  private static String detail(Attempt pod) {
    for (Attempt.Container container : pod.containers()) {
      if (container.state() instanceof Attempt.ContainerState.Waiting(var reason, var message)) {
        return " container %s: %s%s"
            .formatted(container.name(), reason, message.isEmpty() ? "" : ": " + message);
      }
    }
    return "";
  }
}
