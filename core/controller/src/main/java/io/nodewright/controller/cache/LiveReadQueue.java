package io.nodewright.controller.cache;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.controller.port.Scheduler;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;

/// Runs reads that bypass the cache, retrying until they succeed. Concurrency is limited, because
/// one wrongly empty list can trigger a read for each of thousands of objects.
public final class LiveReadQueue {

  private static final int MAX_CONCURRENT = 8;
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private final Scheduler scheduler;
  private final Runnable afterRead;
  private int running;

  /// @param afterRead called after each successful read
  public LiveReadQueue(Scheduler scheduler, Runnable afterRead) {
    this.scheduler = scheduler;
    this.afterRead = afterRead;
  }

  /// Runs `read` in the background, again each time it throws [KubernetesClientException].
  public void submit(Runnable read) {
    scheduler.spawn(() -> runWithRetries(read));
  }

  private void runWithRetries(Runnable read) {
    if (!startOrQueue(read)) {
      return;
    }
    try {
      read.run();
    } catch (KubernetesClientException e) {
      scheduler.after(PAUSE, () -> runWithRetries(read));
      return;
    } finally {
      finish().ifPresent(this::submit);
    }
    afterRead.run();
  }

  private synchronized boolean startOrQueue(Runnable read) {
    if (running == MAX_CONCURRENT) {
      waiting.add(read);
      return false;
    }
    running++;
    return true;
  }

  private synchronized Optional<Runnable> finish() {
    running--;
    return Optional.ofNullable(waiting.poll());
  }
}
