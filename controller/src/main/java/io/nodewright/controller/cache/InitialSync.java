package io.nodewright.controller.cache;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/// What a process reads when it begins to lead: the Jobs that the leader before it created and that
/// its own watch, which may be late or hang, has not shown yet. Who does not know of them begins a
/// stage beside another one (LX4): the name of a Job tells only of its own stage.
public final class InitialSync {

  private final JobReads jobs;
  private final LiveReads liveReads;
  private final LongSupplier term;
  private final AtomicLong seenInTerm = new AtomicLong(-1);

  /// @param term which time of leading this is
  public InitialSync(JobReads jobs, LiveReads liveReads, LongSupplier term) {
    this.jobs = jobs;
    this.liveReads = liveReads;
    this.term = term;
  }

  /// Looks, for as long as it takes.
  public void begin() {
    long now = term.getAsLong();
    liveReads.submit(
        () -> {
          jobs.incomplete();
          // One of an earlier term may have waited for its answer until now.
          seenInTerm.accumulateAndGet(now, Math::max);
        });
  }

  /// Whether that was done since this process leads.
  public boolean done() {
    return seenInTerm.get() == term.getAsLong();
  }
}
