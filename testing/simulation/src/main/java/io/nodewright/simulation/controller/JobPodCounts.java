package io.nodewright.simulation.controller;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import io.nodewright.api.internal.NullDefaults;
import java.util.List;

/// The Pod counts in a Job's status.
///
/// @param active neither finished nor being deleted
/// @param ready active and Ready
/// @param terminating being deleted, but not finished
record JobPodCounts(int active, int ready, int terminating) {

  /// The counts after the given active Pods were deleted.
  JobPodCounts without(List<Pod> deleted) {
    int deletedReady = (int) deleted.stream().filter(PodOutcomes::ready).count();
    return new JobPodCounts(
        active - deleted.size(), ready - deletedReady, terminating + deleted.size());
  }

  JobPodCounts withActive(int count) {
    return new JobPodCounts(count, ready, terminating);
  }

  /// Writes the counts to a status, and returns whether it changed.
  boolean writeTo(JobStatus status) {
    boolean changed =
        NullDefaults.number(status.getActive(), 0) != active
            || !Integer.valueOf(ready).equals(status.getReady())
            || !Integer.valueOf(terminating).equals(status.getTerminating());
    status.setActive(active == 0 ? null : active);
    status.setReady(ready);
    status.setTerminating(terminating);
    return changed;
  }
}
