package io.nodewright.controller.cache;

import io.nodewright.api.job.OwnedAttempt;
import io.nodewright.api.seen.Enqueuer;
import io.nodewright.api.seen.LiveReadRequests;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.snapshot.NodeWrightView;

/// Caches without watches, for testing how API responses update them.
public final class TestCaches {

  private TestCaches() {}

  /// Empty caches that never enqueue a reconcile or request a live read.
  public static Caches empty() {
    return new Caches(new NoOpEnqueuer(), new NoOpLiveReadRequests());
  }

  private static final class NoOpEnqueuer implements Enqueuer {
    @Override
    public void enqueue(String nodeWright) {}

    @Override
    public void enqueueAll() {}
  }

  private static final class NoOpLiveReadRequests implements LiveReadRequests {
    @Override
    public void nodeWright(NodeWrightView lost) {}

    @Override
    public void job(JobFacts lost) {}

    @Override
    public void attempt(OwnedAttempt lost) {}
  }
}
