package io.nodewright.engine.lifecycle;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The failures that a Job's pods show.
///
/// @param genuineFailure whether an attempt failed because of the package, rather than a disruption
/// @param stuck whether a pod cannot start, for a reason that is not transient
/// @param pullFailure whether that reason is an image that cannot be pulled
/// @param inTrouble the image that cannot be pulled or the container that cannot be created; empty
///   unless `stuck`
/// @param restarts the number of failed attempts
/// @param cause the latest error message; empty if there is none
public record Evidence(
    boolean genuineFailure,
    boolean stuck,
    boolean pullFailure,
    String inTrouble,
    int restarts,
    String cause) {

  /// How long the creation of a container may fail before its pod counts as stuck.
  public static final Duration SETTLED = Duration.ofSeconds(60);

  static final List<String> PULL_REASONS =
      List.of("ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull");
  private static final List<String> CREATE_REASONS =
      List.of("CreateContainerConfigError", "CreateContainerError");

  /// Evaluates the Job's observed pods at the given time.
  public static Evidence of(JobFacts job, Instant now) {
    if (job.attempts().isEmpty()) {
      return new Evidence(false, false, false, "", Math.max(0, job.failedAttempts()), "");
    }
    List<Attempt> genuine = new ArrayList<>();
    int refused = 0;
    for (Attempt attempt : job.attempts()) {
      AttemptClass of = AttemptClass.of(attempt);
      if (of.genuine()) {
        genuine.add(attempt);
      }
      refused += of == AttemptClass.REFUSED ? 1 : 0;
    }
    int restarts = Math.max(0, job.failedAttempts() - refused);
    Optional<StartFailure> startFailure = startFailure(job.attempts(), now);
    String cause =
        startFailure
            .map(StartFailure::cause)
            .or(() -> latest(genuine).map(Evidence::causeOf))
            .or(() -> latest(job.attempts()).map(Evidence::causeOf))
            .orElse("");
    return new Evidence(
        !genuine.isEmpty(),
        startFailure.isPresent(),
        startFailure.map(StartFailure::pull).orElse(false),
        startFailure.map(StartFailure::what).orElse(""),
        Math.max(restarts, genuine.isEmpty() ? 0 : 1),
        cause);
  }

  /// The next time at which a pod whose container cannot be created will count as stuck, if any.
  public static Optional<Instant> settlesAt(JobFacts job, Instant now) {
    Optional<Instant> earliest = Optional.empty();
    for (Attempt attempt : job.attempts()) {
      if (!live(attempt) || !awaitsCreation(attempt)) {
        continue;
      }
      Instant at = waitsSince(attempt).plus(SETTLED);
      if (at.isAfter(now) && (earliest.isEmpty() || at.isBefore(earliest.get()))) {
        earliest = Optional.of(at);
      }
    }
    return earliest;
  }

  static boolean awaitsCreation(Attempt attempt) {
    for (Attempt.Container container : attempt.containers()) {
      if (waits(container, CREATE_REASONS)) {
        return true;
      }
    }
    return false;
  }

  private record StartFailure(boolean pull, String what, String cause) {}

  private static Optional<StartFailure> startFailure(List<Attempt> attempts, Instant now) {
    for (Attempt attempt : attempts) {
      if (!live(attempt)) {
        continue;
      }
      boolean settled = !waitsSince(attempt).plus(SETTLED).isAfter(now);
      for (Attempt.Container container : attempt.containers()) {
        if (waits(container, PULL_REASONS)) {
          return Optional.of(new StartFailure(true, container.image(), waitingText(container)));
        }
        if (settled && waits(container, CREATE_REASONS)) {
          return Optional.of(new StartFailure(false, container.name(), waitingText(container)));
        }
      }
    }
    return Optional.empty();
  }

  /// When the pod's waiting container began to wait: when the container before it exited, or else
  /// when the pod was created.
  private static Instant waitsSince(Attempt attempt) {
    Instant since = attempt.created();
    for (Attempt.Container container : attempt.containers()) {
      if (container.state() instanceof Attempt.ContainerState.Terminated terminated
          && terminated.at().isAfter(since)) {
        since = terminated.at();
      }
    }
    return since;
  }

  static boolean live(Attempt attempt) {
    return attempt.phase() == Attempt.Phase.PENDING || attempt.phase() == Attempt.Phase.RUNNING;
  }

  static boolean waits(Attempt.Container container, List<String> reasons) {
    return container.state() instanceof Attempt.ContainerState.Waiting waiting
        && reasons.contains(waiting.reason());
  }

  private static String waitingText(Attempt.Container container) {
    return container.state()
            instanceof Attempt.ContainerState.Waiting(String reason, String message)
        ? "container %s, image %s: %s%s"
            .formatted(
                container.name(),
                container.image(),
                reason,
                message.isEmpty() ? "" : ": " + message)
        : "";
  }

  private static Optional<Attempt> latest(List<Attempt> attempts) {
    return attempts.stream()
        .max(Comparator.comparing(Attempt::created).thenComparing(Attempt::pod));
  }

  /// The error message for a failed attempt: its timeout, or else the failed container's
  /// termination message, or else the pod's status message.
  private static String causeOf(Attempt attempt) {
    if (AttemptClass.of(attempt) == AttemptClass.TIMEOUT) {
      return ofPod(attempt);
    }
    for (Attempt.Container container : attempt.containers()) {
      if (container.state()
              instanceof
              Attempt.ContainerState.Terminated(
                  int exitCode,
                  String reason,
                  String message,
                  Instant _)
          && exitCode != 0) {
        return message.isBlank()
            ? "container %s: exit code %s%s"
                .formatted(container.name(), exitCode, reason.isEmpty() ? "" : " (" + reason + ")")
            : message.strip() + " [container " + container.name() + "]";
      }
    }
    return ofPod(attempt);
  }

  private static String ofPod(Attempt attempt) {
    return attempt.message().isEmpty()
        ? attempt.reason()
        : attempt.reason() + ": " + attempt.message();
  }
}
