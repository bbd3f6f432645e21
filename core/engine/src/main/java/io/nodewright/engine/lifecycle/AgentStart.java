package io.nodewright.engine.lifecycle;

import io.nodewright.engine.internal.values.JobNotes;
import io.nodewright.engine.internal.values.JobNotes.Kind;
import io.nodewright.engine.lifecycle.Attempt.ContainerState;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/// Whether a Job's agent could not start, which is the only failure that another agent retries.
final class AgentStart {

  /// A package of the standard library is copied from the agent image.
  private static final String LIBRARY = "nodewright.internal/";

  private static final Set<String> REASONS =
      Set.of(
          "ErrImagePull",
          "ImagePullBackOff",
          "InvalidImageName",
          "ErrImageNeverPull",
          "CreateContainerConfigError",
          "CreateContainerError",
          "RunContainerError",
          "StartError",
          "ContainerCannotRun");

  /// How a shell or the container runtime exits when it cannot execute a program.
  private static final Set<Integer> EXEC_FAILURES = Set.of(126, 127, 255);

  private AgentStart() {}

  /// Judges by the latest container of the agent image that has either run or failed to start.
  static boolean failed(JobFacts job) {
    for (Attempt pod : job.attempts().reversed()) {
      for (Attempt.Container container : pod.containers().reversed()) {
        // By name, because digests and admission webhooks change the image that a pod reports.
        int position = job.template().initContainers().indexOf(container.name());
        boolean copies = position == 0 && !job.key().stage().isInterrupt();
        if (position < 0 || (copies && !job.template().packageImage().startsWith(LIBRARY))) {
          continue;
        }
        if (cannotStart(container.state()) || (copies && lacksPackage(container.state()))) {
          return true;
        }
        if (ran(container.state())) {
          return false;
        }
      }
    }
    return new JobNotes(job.notes()).has(Kind.AGENT_NOT_STARTED);
  }

  /// The notes to store on an unfinished Job; empty if they are up to date.
  static Optional<SortedSet<String>> changedNotes(JobFacts job) {
    JobNotes notes = new JobNotes(job.notes());
    boolean noted = notes.has(Kind.AGENT_NOT_STARTED);
    if (job.deleting() || job.key().inspects() || failed(job) == noted) {
      return Optional.empty();
    }
    JobNotes changed =
        noted ? notes.without(Kind.AGENT_NOT_STARTED) : notes.with(Kind.AGENT_NOT_STARTED);
    return Optional.of(changed.lines());
  }

  private static boolean cannotStart(ContainerState state) {
    return switch (state) {
      case ContainerState.Running _ -> false;
      case ContainerState.Waiting waiting -> REASONS.contains(waiting.reason());
      // An agent that has started leaves a termination message when it fails.
      case ContainerState.Terminated(int code, String reason, String message, _) ->
          REASONS.contains(reason)
              || (reason.equals("Error") && EXEC_FAILURES.contains(code) && message.isBlank());
    };
  }

  /// The copy command leaves a termination message only if the image lacks the package.
  private static boolean lacksPackage(ContainerState state) {
    return state instanceof ContainerState.Terminated ended
        && ended.exitCode() == 1
        && !ended.message().isBlank();
  }

  private static boolean ran(ContainerState state) {
    return switch (state) {
      case ContainerState.Running _ -> true;
      case ContainerState.Waiting _ -> false;
      case ContainerState.Terminated ended -> !ended.reason().equals("ContainerStatusUnknown");
    };
  }
}
