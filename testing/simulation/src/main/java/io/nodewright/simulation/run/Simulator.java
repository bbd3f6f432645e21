package io.nodewright.simulation.run;

import io.nodewright.simulation.mutant.Safeguards;
import io.nodewright.simulation.scenario.ScenarioKind;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// Runs a range of seeds in parallel. Runs share no state, so the thread count does not affect
/// their results.
public final class Simulator {

  private final Safeguards safeguards;
  private final int threads;
  private final ScenarioKind mix;

  public Simulator(Safeguards safeguards, int threads, ScenarioKind mix) {
    this.safeguards = safeguards;
    this.threads = threads;
    this.mix = mix;
  }

  /// Runs `count` seeds, starting at `from`.
  ///
  /// @param mostViolations the number of failing seeds after which no more are started
  /// @param watcher called concurrently with each result, on the thread that ran the seed
  public SeedResults run(
      long from, long count, int mostViolations, Consumer<SeedRun.Result> watcher) {
    SeedQueue seedQueue = new SeedQueue(mix, from, count);
    AtomicLong failed = new AtomicLong();
    SeedResults all = new SeedResults();
    try (ExecutorService workers = Executors.newFixedThreadPool(threads)) {
      List<Future<SeedResults>> parts = new ArrayList<>();
      for (int i = 0; i < threads; i++) {
        parts.add(workers.submit(() -> part(seedQueue, failed, mostViolations, watcher)));
      }
      for (Future<SeedResults> part : parts) {
        all.add(part.get());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    }
    return all;
  }

  private SeedResults part(
      SeedQueue seedQueue,
      AtomicLong failed,
      int mostViolations,
      Consumer<SeedRun.Result> watcher) {
    SeedResults tally = new SeedResults();
    OptionalLong seed = seedQueue.next();
    while (seed.isPresent() && failed.get() < mostViolations) {
      SeedRun.Result result = SeedRun.of(mix.scenario(seed.getAsLong()), safeguards);
      if (!result.passed()) {
        failed.incrementAndGet();
      }
      watcher.accept(result);
      tally.add(result);
      seed = seedQueue.next();
    }
    return tally;
  }
}
