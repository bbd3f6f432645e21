package io.nodewright.sandbox.kubelet;

import io.fabric8.kubernetes.api.model.Container;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Runs one container: starts it, restarts it with back-off, and stops it when its pod terminates.
final class ContainerSupervisor {
  /// Why a container is no longer being run.
  enum Outcome {
    /// It succeeded and will not be restarted.
    SUCCEEDED,
    /// It failed and will not be restarted.
    FAILED,
    /// Its pod is terminating.
    POD_ENDS,
    /// Its node went down.
    NODE_LOST
  }

  enum RestartPolicy {
    ALWAYS,
    ON_FAILURE,
    NEVER;

    /// Maps a pod's `restartPolicy` for an init container, which is never restarted after success.
    static RestartPolicy ofInit(String policy) {
      return policy.equals("Never") ? NEVER : ON_FAILURE;
    }

    /// Maps a pod's `restartPolicy` for a regular container.
    static RestartPolicy ofMain(String policy) {
      return switch (policy) {
        case "Never" -> NEVER;
        case "OnFailure" -> ON_FAILURE;
        default -> ALWAYS;
      };
    }

    private boolean after(ContainerExit exit) {
      return switch (this) {
        case ALWAYS -> true;
        case ON_FAILURE -> !exit.succeeded();
        case NEVER -> false;
      };
    }
  }

  /// A run this long (twice the maximum back-off) resets the container's back-off, as in a kubelet.
  private static final Duration LONG_RUN = Duration.ofMinutes(10);

  private static final Duration CREATE_RETRY_DELAY = Duration.ofSeconds(1);

  private final PodContext work;
  private final PodSandbox home;
  private final Container container;
  private final RestartPolicy restart;

  ContainerSupervisor(
      PodContext work, PodSandbox home, Container container, RestartPolicy restart) {
    this.work = work;
    this.home = home;
    this.container = container;
    this.restart = restart;
  }

  /// Blocks until the container has terminated and will not be restarted.
  Outcome run() {
    int failures = 0;
    while (true) {
      Optional<RunningContainer> started = start();
      if (started.isEmpty()) {
        return Outcome.POD_ENDS;
      }
      RunningContainer running = started.get();
      work.change(container, record -> record.toRunning(running));
      if (!running.ready().isDone()) {
        var _ =
            running
                .ready()
                .thenRun(() -> work.change(container, record -> record.toReady(running)));
      }
      Optional<ContainerExit> ended = work.termination().await(running.exit());
      ContainerExit exit = ended.orElseGet(() -> stop(running));
      work.change(container, record -> record.toTerminated(exit));
      if (ended.isEmpty()) {
        return Outcome.POD_ENDS;
      }
      if (exit.lost()) {
        return Outcome.NODE_LOST;
      }
      if (!restart.after(exit)) {
        return exit.succeeded() ? Outcome.SUCCEEDED : Outcome.FAILED;
      }
      Duration ran = Duration.between(running.startedAt(), exit.finishedAt());
      failures = ran.compareTo(LONG_RUN) >= 0 ? 1 : failures + 1;
      if (!pauseAfter(failures)) {
        return Outcome.POD_ENDS;
      }
    }
  }

  private Optional<RunningContainer> start() {
    int misses = 0;
    while (work.termination().ending().isEmpty()) {
      int attempt = attempts();
      switch (home.start(container, attempt)) {
        case StartOutcome.Started(var running) -> {
          return Optional.of(running);
        }
        case StartOutcome.ImageMissing(var message) -> {
          misses++;
          if (!pauseBeforePull(message, misses)) {
            return Optional.empty();
          }
        }
        case StartOutcome.NotCreated(var reason, var message) -> {
          work.change(container, record -> record.toWaiting(reason, message));
          if (!work.termination().pause(CREATE_RETRY_DELAY)) {
            return Optional.empty();
          }
        }
      }
    }
    return Optional.empty();
  }

  private int attempts() {
    ContainerRecord record = work.progress().of(container.getName());
    return record.everRan() ? record.restarts() + 1 : 0;
  }

  private boolean pauseBeforePull(String message, int misses) {
    work.change(container, record -> record.toWaiting("ErrImagePull", message));
    Duration pause = work.backOff().pause(misses + 1);
    // A real kubelet briefly reports ErrImagePull before ImagePullBackOff.
    if (!work.termination().pause(pause.dividedBy(10))) {
      return false;
    }
    work.change(
        container,
        record ->
            record.toWaiting(
                "ImagePullBackOff",
                "Back-off pulling image \"%s\": ErrImagePull: %s"
                    .formatted(container.getImage(), message)));
    return work.termination().pause(pause);
  }

  private boolean pauseAfter(int failures) {
    Duration pause = work.backOff().pause(failures);
    if (!pause.isZero()) {
      work.change(
          container,
          record ->
              record.toWaiting(
                  "CrashLoopBackOff",
                  "back-off %s restarting failed container=%s pod=%s"
                      .formatted(
                          goText(work.backOff().named(failures)),
                          container.getName(),
                          work.podText())));
    }
    return work.termination().pause(pause);
  }

  /// Sends SIGTERM, then SIGKILL after the pod's grace period.
  private ContainerExit stop(RunningContainer running) {
    CompletableFuture<ContainerExit> exit = running.exit();
    Duration grace =
        work.termination().ending().map(TerminationReason::grace).orElse(Duration.ZERO);
    if (!grace.isZero()) {
      running.terminate();
      work.termination().awaitWithin(exit, grace);
    }
    if (!exit.isDone()) {
      running.kill();
    }
    return exit.join();
  }

  private static String goText(Duration pause) {
    long seconds = pause.toSeconds();
    return seconds < 60 ? seconds + "s" : seconds / 60 + "m" + seconds % 60 + "s";
  }
}
