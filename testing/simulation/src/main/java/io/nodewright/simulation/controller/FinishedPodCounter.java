package io.nodewright.simulation.controller;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import io.fabric8.kubernetes.api.model.batch.v1.UncountedTerminatedPods;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.simulation.server.Metadata;
import java.util.List;

/// Counts a Job's finished Pods. So that none is lost or counted twice, a Pod is first added to
/// `uncountedTerminatedPods`, then loses its tracking finalizer, and only then is counted.
final class FinishedPodCounter {

  private final Job job;
  private final JobStatus status;
  private final List<Pod> pods;
  private final List<String> uncountedSucceeded;
  private final List<String> uncountedFailed;

  /// @param status the Job's status, which this object modifies
  FinishedPodCounter(Job job, JobStatus status, List<Pod> pods) {
    this.job = job;
    this.status = status;
    this.pods = pods;
    this.uncountedSucceeded = JobStatuses.uncountedSucceeded(status);
    this.uncountedFailed = JobStatuses.uncountedFailed(status);
  }

  /// All succeeded Pods, whether or not the status counts them yet.
  int succeeded() {
    int untallied = (int) pods.stream().filter(this::isNew).filter(PodOutcomes::succeeded).count();
    return NullDefaults.number(status.getSucceeded(), 0) + untallied + uncountedSucceeded.size();
  }

  /// All failed Pods that the pod failure policy does not ignore, whether or not the status counts
  /// them yet.
  int failed() {
    int untallied =
        (int)
            pods.stream()
                .filter(this::isNew)
                .filter(each -> PodOutcomes.failed(each, job))
                .filter(each -> !PodOutcomes.ignored(each, job))
                .count();
    return NullDefaults.number(status.getFailed(), 0) + untallied + uncountedFailed.size();
  }

  /// Adds newly failed Pods to the back-off, including those that the pod failure policy ignores.
  FailureBackOff with(FailureBackOff before) {
    FailureBackOff backOff = before;
    for (Pod pod : pods) {
      if (isNew(pod) && PodOutcomes.failed(pod, job)) {
        backOff = backOff.failed(PodOutcomes.finishedAt(pod));
      }
    }
    return backOff;
  }

  /// With `restartPolicy: OnFailure`, container restarts count against `backoffLimit`.
  boolean restartsPastLimit() {
    if (!"OnFailure".equals(job.getSpec().getTemplate().getSpec().getRestartPolicy())) {
      return false;
    }
    int restarts =
        pods.stream()
            .filter(each -> !PodOutcomes.terminal(each))
            .mapToInt(PodOutcomes::restarts)
            .sum();
    int limit = job.getSpec().getBackoffLimit();
    return limit == 0 ? restarts > 0 : restarts >= limit;
  }

  /// Adds a finished Pod to `uncountedTerminatedPods`.
  ///
  /// @param jobFails whether the Job is failing, in which case unfinished Pods count as failed
  /// @return whether the Pod was added
  boolean addUncounted(Pod pod, boolean jobFails) {
    String uid = pod.getMetadata().getUid();
    if (PodOutcomes.succeeded(pod) && !uncountedFailed.contains(uid)) {
      return !uncountedSucceeded.contains(uid) && uncountedSucceeded.add(uid);
    }
    boolean failed = jobFails || PodOutcomes.failed(pod, job);
    return failed
        && !uncountedFailed.contains(uid)
        && !PodOutcomes.ignored(pod, job)
        && uncountedFailed.add(uid);
  }

  /// Moves Pods that have lost their finalizer from `uncountedTerminatedPods` to the counters.
  ///
  /// @param now the Job's current Pods
  /// @return whether any Pod was counted
  boolean countReleased(List<Pod> now) {
    List<String> held =
        now.stream()
            .filter(FinishedPodCounter::tracked)
            .map(pod -> pod.getMetadata().getUid())
            .toList();
    int succeeded = released(uncountedSucceeded, held);
    int failed = released(uncountedFailed, held);
    if (succeeded > 0) {
      status.setSucceeded(NullDefaults.number(status.getSucceeded(), 0) + succeeded);
    }
    if (failed > 0) {
      status.setFailed(NullDefaults.number(status.getFailed(), 0) + failed);
    }
    return succeeded + failed > 0;
  }

  boolean allCounted() {
    return uncountedSucceeded.isEmpty() && uncountedFailed.isEmpty();
  }

  UncountedTerminatedPods uncounted() {
    UncountedTerminatedPods notes = new UncountedTerminatedPods();
    notes.setSucceeded(List.copyOf(uncountedSucceeded));
    notes.setFailed(List.copyOf(uncountedFailed));
    return notes;
  }

  static boolean tracked(Pod pod) {
    return Metadata.finalizers(pod).contains(JobController.TRACKING);
  }

  private boolean isNew(Pod pod) {
    String uid = pod.getMetadata().getUid();
    return tracked(pod) && !uncountedSucceeded.contains(uid) && !uncountedFailed.contains(uid);
  }

  private static int released(List<String> noted, List<String> held) {
    int before = noted.size();
    noted.retainAll(held);
    return before - noted.size();
  }
}
