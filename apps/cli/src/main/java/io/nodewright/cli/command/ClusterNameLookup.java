package io.nodewright.cli.command;

import io.nodewright.cli.cluster.ApiClient;
import io.nodewright.cli.cluster.KubeconfigOverrides;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/// Fetches object names for shell completion. Because the user is waiting, it returns whatever has
/// arrived in time and ignores errors.
final class ClusterNameLookup {

  /// How long to wait for the cluster or a credential plugin. Counts only time in which this
  /// process is idle, because on a busy machine JVM startup alone could use up the timeout.
  private static final Duration IDLE_TIMEOUT = Duration.ofMillis(1800);

  /// The wall-clock limit for connecting and for each query, even if this process is never idle.
  private static final Duration HARD_TIMEOUT = Duration.ofSeconds(20);

  /// Long enough that a process which is starved of CPU still gains one 10 ms tick.
  private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

  private final Session session;
  private KubeconfigOverrides target = new KubeconfigOverrides(Map.of(), List.of());
  private Duration waited = Duration.ZERO;

  ClusterNameLookup(Session session) {
    this.session = session;
  }

  /// Sets the connection flags for later queries.
  void useOverrides(KubeconfigOverrides typed) {
    target = typed;
  }

  /// A request that passes each name it finds to a consumer.
  interface NameQuery {
    void run(ApiClient api, Consumer<String> each);
  }

  /// Runs the query and returns the names that arrived in time.
  List<String> names(NameQuery query) {
    Queue<String> received = new ConcurrentLinkedQueue<>();
    Optional<ApiClient> api = withTimeout(() -> session.connect(target, HARD_TIMEOUT));
    if (api.isPresent()) {
      withTimeout(
          () -> {
            query.run(api.get(), received::add);
            return true;
          });
    }
    return List.copyOf(received);
  }

  /// Runs `work` in the background; empty if it fails or takes too long.
  private <T> Optional<T> withTimeout(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    if (waited.compareTo(IDLE_TIMEOUT) < 0) {
      Thread.ofPlatform().daemon().start(task);
    }
    Duration used = cpuTime();
    long end = System.nanoTime() + HARD_TIMEOUT.toNanos();
    while (waited.compareTo(IDLE_TIMEOUT) < 0 && System.nanoTime() - end < 0) {
      try {
        return Optional.of(task.get(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
      } catch (TimeoutException e) {
        Duration now = cpuTime();
        waited = now.equals(used) ? waited.plus(POLL_INTERVAL) : waited;
        used = now;
      } catch (ExecutionException e) {
        return Optional.empty();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return Optional.empty();
      }
    }
    return Optional.empty();
  }

  /// This process's CPU time, at 10 ms resolution. Zero if the platform does not report it, in
  /// which case all time counts as idle.
  private static Duration cpuTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
  }
}
