package io.nodewright.api.job;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.engine.action.InspectionJob;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.JobKey;
import java.util.List;
import java.util.Optional;

/// Builds the Jobs that inspect a host. Their `stage` label has the inspection's name, so that
/// earlier releases of the operator and the plugin do not mistake them for stage Jobs.
public final class InspectionJobs {
  private final StageJobs jobs;
  private final StageContainers containers;

  public InspectionJobs(JobSettings settings) {
    this.jobs = new StageJobs(settings);
    this.containers = new StageContainers(settings);
  }

  public Job build(InspectionJob wanted) {
    List<Container> init = containers.inspection(wanted);
    for (Container container : init) {
      container.setTerminationMessagePolicy("FallbackToLogsOnError"); // shows "exec format error"
      if (wanted.key().inspection() == Inspection.RECHECK
          || wanted.key().inspection() == Inspection.STILL_NEEDS_INTERRUPT) {
        PinnedImages.preferLocal(container); // the node has the image that its stages ran
      }
    }
    Job job =
        jobs.build(
            wanted.pod(),
            PackageIdentity.of(wanted.key(), wanted.pod().spec()).json(wanted.key().word()),
            init);
    job.getMetadata().getAnnotations().put(Keys.INSPECTION_ID, wanted.id());
    // Unlike the pod's deadline, the Job's also ends an inspection that no kubelet ever starts.
    PodSpec pod = job.getSpec().getTemplate().getSpec();
    job.getSpec().setActiveDeadlineSeconds(pod.getActiveDeadlineSeconds());
    pod.setActiveDeadlineSeconds(null);
    PodTemplates.requestNothing(pod);
    pod.setPriorityClassName(
        null); // a critical pod would evict a workload from a node at its pod limit
    return job;
  }

  /// The key of an inspection's Job or Pod; empty for any other object.
  static Optional<JobKey> key(ObjectMeta meta, String nodeWright, String node) {
    return Inspection.of(NullDefaults.text(NullDefaults.map(meta.getLabels()).get(Keys.STAGE)))
        .flatMap(
            kind ->
                PackageIdentity.ref(
                        NullDefaults.text(
                            NullDefaults.map(meta.getAnnotations()).get(Keys.PACKAGE)))
                    .map(ref -> JobKey.of(nodeWright, ref, kind, node)));
  }
}
