package io.nodewright.cli.cluster;

import io.nodewright.cli.cluster.PackagePods.PackagePod;
import io.nodewright.cli.cluster.PackagePods.StepContainer;
import io.nodewright.cli.console.Console;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

/// Prints container logs, either one after another or interleaved as they are written.
public final class LogPrinter {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private final ApiClient api;
  private final Console console;
  private final int tail;
  private boolean incomplete;

  /// @param tail the number of lines to show per container; -1 for all
  public LogPrinter(ApiClient api, Console console, int tail) {
    this.api = api;
    this.console = console;
    this.tail = tail;
  }

  /// Whether a log could not be read.
  public boolean incomplete() {
    return incomplete;
  }

  public void print(List<PackagePod> pods) {
    List<ContainerLog> streams = startedLogs(pods);
    reportProblems(pods, new HashSet<>());
    for (ContainerLog stream : streams) {
      if (streams.size() > 1) {
        console.result("==> " + stream.title() + " <==");
      }
      try {
        api.text(stream.path(tail), line -> show("", line));
      } catch (ApiFailure e) {
        incomplete = true;
        console.warning(stream.title() + ": " + e.line()); // its pod may just have been deleted
      }
    }
  }

  /// Prints the logs and follows them until the package has no unfinished Job.
  public void follow(PackagePods pods, PackagePods.Query wanted) {
    Map<String, FollowedLog> known = new HashMap<>();
    Set<String> reported = new HashSet<>();
    Outage outage = new Outage(console);
    boolean polled = false;
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        while (console.stdoutOpen()) {
          try {
            boolean unfinished = pods.running(wanted); // before listing pods, so a last pod is seen
            List<PackagePod> found = pods.find(wanted);
            int lines = polled ? ContainerLog.ALL_LINES : tail; // all of a later log is new
            polled = true;
            if (outage.ongoing()) {
              known.values().forEach(FollowedLog::afterOutage);
            }
            outage.succeeded();
            reportProblems(found, reported);
            poll(known, found, lines, unfinished, threads);
            if (!unfinished && known.values().stream().allMatch(FollowedLog::finished)) {
              break;
            }
          } catch (ApiFailure e) {
            if (!polled && !e.temporary()) {
              throw e;
            }
            outage.failed(e);
          }
          Thread.sleep(outage.delay(POLL_INTERVAL));
        }
        incomplete = known.values().stream().anyMatch(FollowedLog::incomplete);
      } finally {
        threads.shutdownNow(); // otherwise close() would wait for idle logs
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void poll(
      Map<String, FollowedLog> known,
      List<PackagePod> found,
      int lines,
      boolean unfinished,
      ExecutorService threads) {
    Map<String, FollowedLog> unlisted = new HashMap<>(known);
    boolean prefixed = shown(found) > 1;
    for (ContainerLog log : startedLogs(found)) {
      String prefix =
          prefixed ? "[%s/%s] ".formatted(log.pod().node(), log.container().name()) : "";
      known
          .computeIfAbsent(
              log.key(), _ -> new FollowedLog(api, console, log, lines, line -> show(prefix, line)))
          .poll(log, unfinished, threads);
      unlisted.remove(log.key());
    }
    Set<String> podUids = found.stream().map(PackagePod::uid).collect(Collectors.toSet());
    unlisted.values().forEach(each -> each.unlisted(podUids));
  }

  private static List<ContainerLog> startedLogs(List<PackagePod> pods) {
    List<ContainerLog> streams = new ArrayList<>();
    for (PackagePod pod : pods) {
      for (StepContainer container : pod.containers()) {
        if (container.started() && container.shown()) {
          streams.add(new ContainerLog(pod, container));
        }
      }
    }
    return streams;
  }

  private static long shown(List<PackagePod> pods) {
    return pods.stream()
        .flatMap(pod -> pod.containers().stream())
        .filter(StepContainer::shown)
        .count();
  }

  private void reportProblems(List<PackagePod> pods, Set<String> reported) {
    for (PackagePod pod : pods) {
      for (StepContainer container : pod.containers()) {
        String line =
            "%s/%s [%s] %s"
                .formatted(pod.node(), pod.name(), container.name(), container.problem());
        if (!container.problem().isEmpty() && reported.add(line)) {
          console.info(line);
        }
      }
    }
  }

  private boolean show(String prefix, String line) {
    console.result(prefix + (line.endsWith("\r") ? line.substring(0, line.length() - 1) : line));
    return console.stdoutOpen();
  }
}
