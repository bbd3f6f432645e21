package io.nodewright.simulation.controller;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.simulation.fault.FaultCounts;
import io.nodewright.simulation.fault.FaultPlan;
import io.nodewright.simulation.server.ApiClient;
import io.nodewright.simulation.server.ApiFailure;
import io.nodewright.simulation.server.DeleteRequest;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.server.Metadata;
import io.nodewright.simulation.server.ObjectPart;
import java.util.Optional;

final class JobPodWrites {

  private final ApiClient client;
  private final FaultPlan faults;
  private final FaultCounts counts;
  private boolean allSucceeded = true;

  JobPodWrites(ApiClient client, FaultPlan faults, FaultCounts counts) {
    this.client = client;
    this.faults = faults;
    this.counts = counts;
  }

  ApiClient client() {
    return client;
  }

  boolean allSucceeded() {
    return allSucceeded;
  }

  /// Creates Pods for the Job, and returns their number, or 0 if creation was rejected.
  int create(Job job, int count) {
    String name = job.getMetadata().getName();
    try {
      if (!faults.podCreationRefused(name).isEmpty()) {
        counts.fired("pod creation refused");
        throw ApiFailure.forbidden(Kind.POD, name, faults.podCreationRefused(name));
      }
      for (int i = 0; i < count; i++) {
        client.create(Kind.POD, JobPods.of(job));
      }
      return count;
    } catch (ApiFailure e) {
      client.event("Job", name, "FailedCreate", "");
      allSucceeded = false;
      return 0;
    }
  }

  /// Deletes a surplus Pod. Its tracking finalizer is removed first, so it does not count as
  /// failed.
  void release(Pod pod) {
    untrack(pod);
    delete(pod);
  }

  void delete(Pod pod) {
    if (stored(pod).isPresent()) {
      client.delete(
          Kind.POD, pod.getMetadata().getName(), DeleteRequest.of(pod.getMetadata().getUid()));
    }
  }

  /// Removes the tracking finalizer, if the Pod still exists and has it.
  void untrack(Pod pod) {
    if (stored(pod).filter(FinishedPodCounter::tracked).isPresent()) {
      client.edit(
          Kind.POD,
          pod.getMetadata().getName(),
          ObjectPart.OBJECT,
          each -> {
            each.getMetadata().getFinalizers().remove(JobController.TRACKING);
            return each;
          });
    }
  }

  private Optional<Pod> stored(Pod pod) {
    return client
        .get(Kind.POD, pod.getMetadata().getName())
        .filter(each -> Metadata.same(each, pod.getMetadata().getUid()));
  }
}
