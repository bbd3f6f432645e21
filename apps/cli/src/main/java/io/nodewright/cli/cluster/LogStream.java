package io.nodewright.cli.cluster;

import io.nodewright.cli.cluster.PackagePods.PodOfPackage;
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
public final class LogStream {

  private static final Duration LOOK_AGAIN = Duration.ofMillis(500);

  /// How many polls a deleted pod's log stays open, so that its last lines can arrive.
  private static final int LAST_LINES = 4;

  private final ApiServer api;
  private final Console console;
  private final int tail;
  private volatile boolean incomplete;

  /// @param tail the number of lines to show per container; -1 for all
  public LogStream(ApiServer api, Console console, int tail) {
    this.api = api;
    this.console = console;
    this.tail = tail;
  }

  private record Stream(PodOfPackage pod, StepContainer container) {
    /// Includes the restart count, because a restarted container begins a new log.
    String key() {
      return pod.uid() + "/" + container.name() + "/" + container.restarts();
    }
  }

  /// A log that is being followed on its own thread.
  private static final class Following {
    private final Stream stream;
    private final Future<?> reading;
    private int looksWithoutPod;

    private Following(Stream stream, Future<?> reading) {
      this.stream = stream;
      this.reading = reading;
    }

    /// Whether the log is still open although its pod has been gone for several polls.
    private boolean orphaned(Set<String> pods) {
      looksWithoutPod = pods.contains(stream.pod().uid()) ? 0 : looksWithoutPod + 1;
      return looksWithoutPod > LAST_LINES && !reading.isDone();
    }
  }

  /// Whether a log could not be read.
  public boolean incomplete() {
    return incomplete;
  }

  /// Prints the logs as they are now.
  public void print(List<PodOfPackage> pods) {
    List<Stream> streams = begun(pods);
    troubles(pods, new HashSet<>());
    for (Stream stream : streams) {
      if (streams.size() > 1) {
        console.result(
            "==> %s/%s [%s] <=="
                .formatted(stream.pod().node(), stream.pod().name(), stream.container().name()));
      }
      try {
        api.text(path(stream, ""), line -> show("", line));
      } catch (ApiFailure e) {
        incomplete = true;
        lost(stream, e);
      }
    }
  }

  /// Prints the logs and follows them until the package has no unfinished Job.
  public void follow(PackagePods pods, PackagePods.Wanted wanted) {
    Map<String, Following> known = new HashMap<>();
    Set<String> told = new HashSet<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        while (true) {
          boolean unfinished = pods.running(wanted); // checked first, so no pod is missed
          List<PodOfPackage> found = pods.find(wanted);
          boolean prefixed = shown(found) > 1;
          troubles(found, told);
          for (Stream stream : begun(found)) {
            known.computeIfAbsent(
                stream.key(),
                _ -> new Following(stream, threads.submit(() -> follow(stream, prefixed))));
          }
          giveUp(known.values(), found);
          boolean ended =
              !unfinished && known.values().stream().allMatch(each -> each.reading.isDone());
          if (ended || !console.heard()) {
            return;
          }
          Thread.sleep(LOOK_AGAIN);
        }
      } finally {
        threads.shutdownNow(); // otherwise close() would wait for idle logs
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Cancels the logs of deleted pods. If a node is lost, its log streams never end by themselves.
  private static void giveUp(Collection<Following> known, List<PodOfPackage> found) {
    Set<String> pods = found.stream().map(PodOfPackage::uid).collect(Collectors.toSet());
    for (Following each : known) {
      if (each.orphaned(pods)) {
        each.reading.cancel(true);
      }
    }
  }

  private void follow(Stream stream, boolean prefixed) {
    String prefix =
        prefixed ? "[%s/%s] ".formatted(stream.pod().node(), stream.container().name()) : "";
    try {
      api.linesWhenever(path(stream, "&follow=true"), line -> show(prefix, line));
    } catch (ApiFailure e) {
      if (!e.notFound()) {
        incomplete = true;
      }
      lost(stream, e);
    }
  }

  private static List<Stream> begun(List<PodOfPackage> pods) {
    List<Stream> streams = new ArrayList<>();
    for (PodOfPackage pod : pods) {
      for (StepContainer container : pod.containers()) {
        if (container.begun() && container.shown()) {
          streams.add(new Stream(pod, container));
        }
      }
    }
    return streams;
  }

  private static long shown(List<PodOfPackage> pods) {
    return pods.stream()
        .flatMap(pod -> pod.containers().stream())
        .filter(StepContainer::shown)
        .count();
  }

  private void troubles(List<PodOfPackage> pods, Set<String> told) {
    for (PodOfPackage pod : pods) {
      for (StepContainer container : pod.containers()) {
        String line =
            "%s/%s [%s] %s"
                .formatted(pod.node(), pod.name(), container.name(), container.trouble());
        if (!container.trouble().isEmpty() && told.add(line)) {
          console.say(line);
        }
      }
    }
  }

  /// Only a warning, because a pod can be deleted while its log is being read.
  private void lost(Stream stream, ApiFailure e) {
    console.warning(
        "%s/%s [%s]: %s"
            .formatted(
                stream.pod().node(), stream.pod().name(), stream.container().name(), e.line()));
  }

  private String path(Stream stream, String more) {
    return "/api/v1/namespaces/%s/pods/%s/log?container=%s%s%s"
        .formatted(
            stream.pod().namespace(),
            stream.pod().name(),
            ApiServer.encoded(stream.container().name()),
            tail < 0 ? "" : "&tailLines=" + tail,
            more);
  }

  private boolean show(String prefix, String line) {
    console.result(prefix + (line.endsWith("\r") ? line.substring(0, line.length() - 1) : line));
    return console.heard();
  }
}
