package io.nodewright.controller.cache;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/// Reads unfinished Jobs from the API server whenever this replica becomes the leader. If the watch
/// has not yet shown the previous leader's Jobs, two stages of a package could otherwise run at
/// once.
public final class InitialSync {

  private final JobReads jobs;
  private final LiveReadQueue liveReads;
  private final LongSupplier term;
  private final AtomicLong syncedTerm = new AtomicLong(-1);

  public InitialSync(JobReads jobs, LiveReadQueue liveReads, LongSupplier term) {
    this.jobs = jobs;
    this.liveReads = liveReads;
    this.term = term;
  }

  /// Starts the read, which is retried until it succeeds.
  public void begin() {
    long now = term.getAsLong();
    liveReads.submit(
        () -> {
          jobs.cacheIncomplete();
          // Keep the highest term, because a read from an earlier one may finish last.
          syncedTerm.accumulateAndGet(now, Math::max);
        });
  }

  /// Whether the read has finished in the current term.
  public boolean done() {
    return syncedTerm.get() == term.getAsLong();
  }
}
