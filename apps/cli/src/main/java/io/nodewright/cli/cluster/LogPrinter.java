package io.nodewright.cli.cluster;

import io.nodewright.cli.cluster.PackagePods.PackagePod;
import io.nodewright.cli.cluster.PackagePods.StepContainer;
import io.nodewright.cli.console.Console;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/// Prints container logs, either one after another or interleaved as they are written.
public final class LogPrinter {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  /// For how many polls a deleted pod's log stays open, so that its last lines can arrive.
  private static final int GRACE_POLLS = 4;

  private final ApiClient api;
  private final Console console;
  private final int tail;
  private volatile boolean incomplete;

  /// @param tail the number of lines to show per container; -1 for all
  public LogPrinter(ApiClient api, Console console, int tail) {
    this.api = api;
    this.console = console;
    this.tail = tail;
  }

  private record ContainerLog(PackagePod pod, StepContainer container) {
    /// Identifies the log. Includes the restart count, because each restart begins a new log.
    String key() {
      return pod.uid() + "/" + container.name() + "/" + container.restarts();
    }
  }

  /// A log that is being followed on its own thread.
  private static final class FollowedLog {
    private final ContainerLog stream;
    private final Future<?> reading;
    private int pollsWithoutPod;

    private FollowedLog(ContainerLog stream, Future<?> reading) {
      this.stream = stream;
      this.reading = reading;
    }

    /// Whether the log is still open although its pod has been gone for several polls.
    private boolean orphaned(Set<String> pods) {
      pollsWithoutPod = pods.contains(stream.pod().uid()) ? 0 : pollsWithoutPod + 1;
      return pollsWithoutPod > GRACE_POLLS && !reading.isDone();
    }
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
        console.result(
            "==> %s/%s [%s] <=="
                .formatted(stream.pod().node(), stream.pod().name(), stream.container().name()));
      }
      try {
        api.text(path(stream, ""), line -> show("", line));
      } catch (ApiFailure e) {
        incomplete = true;
        warnUnreadable(stream, e);
      }
    }
  }

  /// Prints the logs and follows them until the package has no unfinished Job.
  public void follow(PackagePods pods, PackagePods.Query wanted) {
    Map<String, FollowedLog> known = new HashMap<>();
    Set<String> reported = new HashSet<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        while (true) {
          boolean unfinished = pods.running(wanted); // before listing pods, so a last pod is seen
          List<PackagePod> found = pods.find(wanted);
          boolean prefixed = shown(found) > 1;
          reportProblems(found, reported);
          for (ContainerLog stream : startedLogs(found)) {
            known.computeIfAbsent(
                stream.key(),
                _ -> new FollowedLog(stream, threads.submit(() -> follow(stream, prefixed))));
          }
          cancelOrphaned(known.values(), found);
          boolean ended =
              !unfinished && known.values().stream().allMatch(each -> each.reading.isDone());
          if (ended || !console.stdoutOpen()) {
            return;
          }
          Thread.sleep(POLL_INTERVAL);
        }
      } finally {
        threads.shutdownNow(); // otherwise close() would wait for idle logs
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Stops following deleted pods: the log stream of a pod on a lost node never ends by itself.
  private static void cancelOrphaned(Collection<FollowedLog> known, List<PackagePod> found) {
    Set<String> pods = found.stream().map(PackagePod::uid).collect(Collectors.toSet());
    for (FollowedLog each : known) {
      if (each.orphaned(pods)) {
        each.reading.cancel(true);
      }
    }
  }

  private void follow(ContainerLog stream, boolean prefixed) {
    String prefix =
        prefixed ? "[%s/%s] ".formatted(stream.pod().node(), stream.container().name()) : "";
    try {
      api.followLines(path(stream, "&follow=true"), line -> show(prefix, line));
    } catch (ApiFailure e) {
      if (!e.notFound()) {
        incomplete = true;
      }
      warnUnreadable(stream, e);
    }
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

  /// An unreadable log is only a warning, because its pod may just have been deleted.
  private void warnUnreadable(ContainerLog stream, ApiFailure e) {
    console.warning(
        "%s/%s [%s]: %s"
            .formatted(
                stream.pod().node(), stream.pod().name(), stream.container().name(), e.line()));
  }

  private String path(ContainerLog stream, String more) {
    return "/api/v1/namespaces/%s/pods/%s/log?container=%s%s%s"
        .formatted(
            stream.pod().namespace(),
            stream.pod().name(),
            ApiClient.encoded(stream.container().name()),
            tail < 0 ? "" : "&tailLines=" + tail,
            more);
  }

  private boolean show(String prefix, String line) {
    console.result(prefix + (line.endsWith("\r") ? line.substring(0, line.length() - 1) : line));
    return console.stdoutOpen();
  }
}
