package io.nodewright.operator.admission;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs lookups that only produce admission warnings, so errors and slow results are dropped.
///
/// @param timeout for all tasks together
record BestEffortLookups(Duration timeout) {
  /// Short enough to meet the API server's 10 s webhook timeout, even if [LiveLookups] has already
  /// used up its 5 s.
  static final BestEffortLookups IN_ADMISSION = new BestEffortLookups(Duration.ofSeconds(3));

  private static final Logger LOG = LoggerFactory.getLogger(BestEffortLookups.class);

  /// Runs the tasks in parallel, and returns the results of those that succeeded in time, in task
  /// order.
  <T> List<T> results(List<Callable<T>> tasks) {
    // Use platform threads: a busy virtual thread is not preempted, and could delay the timeout.
    ExecutorService threads =
        Executors.newThreadPerTaskExecutor(
            Thread.ofPlatform().name("admission-lookup").daemon().factory());
    List<T> results = new ArrayList<>();
    try {
      for (Future<T> task : threads.invokeAll(tasks, timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        if (task.state() == Future.State.SUCCESS) {
          results.add(task.resultNow());
        } else {
          LOG.atWarn()
              .addKeyValue(
                  "cause", task.isCancelled() ? "timed out" : task.exceptionNow().toString())
              .log("a lookup failed; admission may omit a warning");
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      threads.shutdownNow(); // close() would wait for the tasks that timed out
    }
    return results;
  }
}
