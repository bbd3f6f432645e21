package io.nodewright.cli.cluster;

import io.nodewright.cli.console.Console;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Follows one log on its own thread, and resumes it if the stream ends early. [LogPrinter] calls
/// it after each successful poll of the pods, so an outage uses up no attempts.
final class FollowedLog {
  /// For how many polls a deleted pod's log stays open, so that its last lines can arrive.
  private static final int GRACE_POLLS = 4;

  /// A pod's status lags behind the end of its log, so this is also the wait for that status.
  private static final int MAX_BACKOFF_POLLS = 16;

  /// Once the Jobs have finished, the log of a lost node must not keep the command running.
  private static final int LAST_ATTEMPTS = 3;

  private final ApiClient api;
  private final Console console;
  private final int tail;
  private final Predicate<String> print;
  private final LogPosition position = new LogPosition();
  private volatile ContainerLog log;
  private volatile @Nullable ApiFailure failure;
  private Future<?> reading = CompletableFuture.completedFuture(true);
  private volatile boolean due = true;
  private boolean listed = true;
  private boolean tailFound;
  private boolean openedWhileRunning;
  private int attempts;
  private int lastAttempts;
  private int idlePolls;
  private int unlistedPolls;
  private long skip;

  FollowedLog(ApiClient api, Console console, ContainerLog log, int tail, Predicate<String> print) {
    this.api = api;
    this.console = console;
    this.log = log;
    this.tail = tail;
    this.print = print;
  }

  /// Opens the stream if it is due.
  ///
  /// @param unfinished whether the package still has a Job to wait for
  void poll(ContainerLog current, boolean unfinished, ExecutorService threads) {
    log = current;
    listed = true;
    unlistedPolls = 0;
    lastAttempts = unfinished ? 0 : lastAttempts;
    if (!reading.isDone()) {
      return;
    }
    idlePolls++;
    boolean endedEarly =
        failure == null
            && unfinished
            && current.container().running()
            && idlePolls > MAX_BACKOFF_POLLS;
    if (endedEarly || (pending() && idlePolls >= Math.min(attempts, MAX_BACKOFF_POLLS))) {
      due = false;
      openedWhileRunning = current.container().running();
      idlePolls = 0;
      attempts++;
      lastAttempts++;
      reading = threads.submit(this::read);
    }
  }

  /// Notes that the container was restarted or its pod deleted.
  void unlisted(Set<String> podUids) {
    listed = false;
    unlistedPolls++;
    if (unlistedPolls > GRACE_POLLS && !podUids.contains(log.pod().uid())) {
      reading.cancel(true); // the stream of a pod on a lost node never ends by itself
    }
  }

  /// A server that shuts down may end a stream as if the log were complete.
  void afterOutage() {
    if (reading.isDone() && log.container().running()) {
      due = true;
    }
  }

  boolean finished() {
    return reading.isDone() && !pending();
  }

  /// Whether lines may be missing, for another reason than a deleted pod.
  boolean incomplete() {
    ApiFailure last = failure;
    return last != null && (last.temporary() || !last.notFound());
  }

  private boolean pending() {
    // A stream that was cut can look complete, so look again once the container has ended.
    boolean unconfirmed = failure == null && openedWhileRunning && !log.container().running();
    return (due || unconfirmed) && listed && lastAttempts < LAST_ATTEMPTS;
  }

  private void read() {
    try {
      String path = log.path(ContainerLog.ALL_LINES);
      if (tail != ContainerLog.ALL_LINES && !tailFound) {
        // The server's `tailLines` does not say where it began, so it leaves no place to resume.
        skip = position.skipToTail(tail, each -> api.text(path, each));
        tailFound = true;
      } else if (!position.atStart()) {
        skip = position.find(each -> api.text(path, each));
        if (position.lost()) {
          console.warning(log.title() + ": the log was rotated; lines may be missing or repeated");
        }
      }
      api.followLines(path + "&follow=true", this::next);
      failure = null;
    } catch (ApiFailure e) {
      due = e.temporary() || (e.forbidden() && !position.atStart());
      ApiFailure previous = failure;
      if (previous == null || !previous.line().equals(e.line())) {
        console.warning(
            log.title() + ": " + e.line() + (due ? "; the log is stale; retrying" : ""));
      }
      failure = e;
    }
  }

  private boolean next(String line) {
    if (skip > 0) {
      skip--;
      return true;
    }
    failure = null;
    position.advance(line);
    return print.test(line);
  }
}
