package io.nodewright.controller.action;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.controller.cache.TrimmedCache;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.ParallelCalls;
import io.nodewright.controller.port.Ref;
import io.nodewright.controller.port.Scheduler;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobPhase;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/// Deletes the oldest succeeded Jobs above a limit, before their TTL does. The Job controller reads
/// every pod of the namespace for each Job, so finished ones slow down the rest.
public record SucceededJobLimit(KubeApi api, Scheduler scheduler, String namespace, int limit) {

  /// The shortest TTL that can be set, so that the limit deletes nothing that a TTL could not.
  private static final Duration MIN_AGE = Duration.ofMinutes(1);

  /// Leaves most of the request rate to rollouts.
  private static final int MAX_PER_CALL = 100;

  /// Deletes some of the excess. Jobs whose result is not recorded yet neither count nor go.
  public void enforce(TrimmedCache<Job, JobFacts> cache) {
    try {
      // One at a time, deletions fall behind a rollout as soon as the API server is busy.
      ParallelCalls.forEach(
          scheduler,
          excess(cache.views().values(), limit, scheduler.instant()),
          job -> delete(cache, job));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void delete(TrimmedCache<Job, JobFacts> cache, JobFacts job) {
    try (var responses = cache.expectResponses()) {
      new Deletions(api)
          .deleteInBackground(Ref.job(namespace, job.name()), job.uid())
          .ifPresentOrElse(responses::store, () -> cache.markDeleted(job.name(), job.uid()));
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) { // a new Job has its name
        throw e;
      }
    }
  }

  private static List<JobFacts> excess(Collection<JobFacts> jobs, int limit, Instant now) {
    List<JobFacts> kept =
        jobs.stream()
            .filter(
                job ->
                    job.processed() && !job.deleting() && job.phase() instanceof JobPhase.Complete)
            .toList();
    return kept.stream()
        .filter(job -> ended(job).isBefore(now.minus(MIN_AGE)))
        .sorted(Comparator.comparing(SucceededJobLimit::ended))
        .limit(Math.clamp((long) kept.size() - limit, 0, MAX_PER_CALL))
        .toList();
  }

  private static Instant ended(JobFacts job) {
    return job.phase() instanceof JobPhase.Complete(Instant at) ? at : Instant.MAX;
  }
}
