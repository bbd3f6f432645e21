package io.nodewright.operator.observe;

import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.api.Keys;
import io.nodewright.api.seen.Doubts;
import io.nodewright.api.seen.LeftPods;
import io.nodewright.api.value.Absent;
import io.nodewright.engine.lifecycle.JobFacts;
import java.util.List;
import java.util.function.Supplier;

/// Reads Jobs one by one, and tells the caches what became of them.
public final class JobReads {

  private final KubernetesClient client;
  private final String namespace;
  private final Supplier<Caches> caches;

  /// @param namespace the operator's
  public JobReads(KubernetesClient client, String namespace, Supplier<Caches> caches) {
    this.client = client;
    this.namespace = namespace;
    this.caches = caches;
  }

  /// Reads a Job that was seen.
  ///
  /// @throws KubernetesClientException without an answer, and as [#gone] does
  public void reread(JobFacts seen) {
    Job now = client.batch().v1().jobs().inNamespace(namespace).withName(seen.name()).get();
    if (now == null) {
      gone(seen);
    } else {
      caches.get().jobs().answered(now);
    }
  }

  /// Reads all Jobs that have not completed, whatever the watch has shown.
  ///
  /// @throws KubernetesClientException without an answer
  public void incomplete() {
    ListOptions page =
        new ListOptionsBuilder()
            .withLabelSelector(Keys.NAME)
            .withFieldSelector("status.successful=0")
            .withLimit(Informers.PAGE)
            .build();
    do {
      JobList jobs = client.batch().v1().jobs().inNamespace(namespace).list(page);
      jobs.getItems().forEach(caches.get().jobs()::answered);
      page.setContinue(jobs.getMetadata().getContinue());
    } while (!Absent.text(page.getContinue()).isEmpty());
  }

  /// Takes in that the API server does not know a Job any more: one that was at work counts as
  /// there until the Pods that it left are seen.
  ///
  /// @throws KubernetesClientException without an answer, or while such a Pod is not seen: the same
  ///   again, later
  public void gone(JobFacts seen) {
    if (!Doubts.mayVanish(seen)) {
      LeftPods.unseen(left(seen), pod -> caches.get().attempts().view(pod).isPresent())
          .ifPresent(
              pod -> {
                throw new KubernetesClientException(
                    "Job %s was deleted; waiting for the cache to show its pod %s"
                        .formatted(seen.name(), pod));
              });
    }
    caches.get().jobs().answeredGone(seen.name(), seen.uid());
  }

  private List<Pod> left(JobFacts job) {
    return client
        .pods()
        .inNamespace(namespace)
        .withLabel(LeftPods.JOB_UID, job.uid())
        .withField("spec.nodeName", job.key().node()) // by which API servers keep an index
        .list()
        .getItems();
  }
}
