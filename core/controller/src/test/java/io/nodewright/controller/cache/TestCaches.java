package io.nodewright.controller.cache;

import io.nodewright.api.job.OwnedAttempt;
import io.nodewright.api.seen.Alarm;
import io.nodewright.api.seen.Doubts;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.snapshot.NodeWrightView;

/// Caches that no watch fills, for tests of what requests bring into them.
public final class TestCaches {

  private TestCaches() {}

  /// Empty ones; they wake nobody and look for nothing.
  public static Caches empty() {
    return new Caches(new NobodySleeps(), new NothingLost());
  }

  private static final class NobodySleeps implements Alarm {
    @Override
    public void wake(String nodeWright) {}

    @Override
    public void wakeAll() {}
  }

  private static final class NothingLost implements Doubts {
    @Override
    public void nodeWright(NodeWrightView lost) {}

    @Override
    public void job(JobFacts lost) {}

    @Override
    public void attempt(OwnedAttempt lost) {}
  }
}
