package io.nodewright.cli.command;

import io.nodewright.cli.cluster.ApiServer;
import io.nodewright.cli.cluster.Target;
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
final class LiveNames {

  /// How long to wait for the cluster or a credential plugin. Only time in which this process uses
  /// no CPU counts, because on a busy machine JVM startup alone can take longer.
  private static final Duration PATIENCE = Duration.ofMillis(1800);

  /// The wall-clock limit for connecting, and for each query.
  private static final Duration AT_MOST = Duration.ofSeconds(20);

  private static final Duration SLICE = Duration.ofMillis(100);

  private final Session session;
  private Target target = new Target(Map.of(), List.of());
  private Duration waited = Duration.ZERO;

  LiveNames(Session session) {
    this.session = session;
  }

  /// Sets the connection flags for later queries.
  void of(Target typed) {
    target = typed;
  }

  /// A request that passes each name it finds to a consumer.
  interface Question {
    void ask(ApiServer api, Consumer<String> each);
  }

  /// Runs the query and returns the names that arrived in time.
  List<String> names(Question question) {
    Queue<String> come = new ConcurrentLinkedQueue<>();
    Optional<ApiServer> api = inTime(() -> session.connect(target, AT_MOST));
    if (api.isPresent()) {
      inTime(
          () -> {
            question.ask(api.get(), come::add);
            return true;
          });
    }
    return List.copyOf(come);
  }

  /// Runs `work` in the background; empty if it fails or takes too long.
  private <T> Optional<T> inTime(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    if (waited.compareTo(PATIENCE) < 0) {
      Thread.ofPlatform().daemon().start(task);
    }
    Duration used = cpuTime();
    long end = System.nanoTime() + AT_MOST.toNanos();
    while (waited.compareTo(PATIENCE) < 0 && System.nanoTime() - end < 0) {
      try {
        return Optional.of(task.get(SLICE.toMillis(), TimeUnit.MILLISECONDS));
      } catch (TimeoutException e) {
        Duration now = cpuTime();
        waited = now.equals(used) ? waited.plus(SLICE) : waited;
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
