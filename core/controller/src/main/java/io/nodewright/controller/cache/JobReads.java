package io.nodewright.controller.cache;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.api.Keys;
import io.nodewright.api.seen.LeftPods;
import io.nodewright.api.seen.LiveReadRequests;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Query;
import io.nodewright.controller.port.Ref;
import io.nodewright.engine.lifecycle.JobFacts;
import java.util.List;
import java.util.function.Supplier;

/// Live reads of Jobs, whose results go into the cache.
public final class JobReads {

  private final KubeApi api;
  private final String namespace;
  private final Supplier<Caches> caches;

  public JobReads(KubeApi api, String namespace, Supplier<Caches> caches) {
    this.api = api;
    this.namespace = namespace;
    this.caches = caches;
  }

  /// Refreshes a cached Job.
  ///
  /// @throws KubernetesClientException if the caller should retry
  public void reread(JobFacts seen) {
    if (caches.get().jobs().read(api, Ref.job(namespace, seen.name())).isEmpty()) {
      markDeleted(seen);
    }
  }

  /// Caches all Jobs that have not succeeded.
  public void cacheIncomplete() {
    try (var responses = caches.get().jobs().expectResponses()) {
      api.forEach(
          Query.in(namespace, Job.class).withLabel(Keys.NAME).withField("status.successful", "0"),
          responses::store);
    }
  }

  /// Drops a deleted Job from the cache. An unfinished Job stays until its remaining pods are
  /// cached, because they may still be running its stage.
  ///
  /// @throws KubernetesClientException if the caller should retry
  public void markDeleted(JobFacts seen) {
    if (!LiveReadRequests.mayVanish(seen)) {
      LeftPods.unseen(remainingPods(seen), pod -> caches.get().attempts().view(pod).isPresent())
          .ifPresent(
              pod -> {
                throw new KubernetesClientException(
                    "Job %s was deleted; waiting for the cache to show its pod %s"
                        .formatted(seen.name(), pod));
              });
    }
    caches.get().jobs().markDeleted(seen.name(), seen.uid());
  }

  private List<Pod> remainingPods(JobFacts job) {
    // Select by node too, so that the API server can use its index.
    return api.list(
        Query.in(namespace, Pod.class)
            .withLabel(LeftPods.JOB_UID, job.uid())
            .withField("spec.nodeName", job.key().node()));
  }
}
