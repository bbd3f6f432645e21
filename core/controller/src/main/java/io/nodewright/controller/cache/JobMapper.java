package io.nodewright.controller.cache;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.job.JobViews;
import io.nodewright.api.seen.LiveReadRequests;
import io.nodewright.engine.lifecycle.JobFacts;
import java.util.Optional;

final class JobMapper implements ViewMapper<Job, JobFacts> {

  @Override
  public Job empty() {
    return new Job();
  }

  @Override
  public Optional<JobFacts> view(Job object) {
    return JobViews.of(object);
  }

  @Override
  public Difference difference(JobFacts before, JobFacts now) {
    return Caches.compareViews(before, now);
  }

  @Override
  public boolean mayVanish(JobFacts view) {
    return LiveReadRequests.mayVanish(view);
  }

  @Override
  public boolean aboutToGo(JobFacts view) {
    return view.deleting();
  }
}
