package io.nodewright.api.job;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.Times;
import io.nodewright.engine.action.InspectionJob;
import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.JobKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Converts the Pods of the operator's Jobs to the engine's view. Each Pod is one attempt at a
/// stage.
public final class AttemptViews {

  private AttemptViews() {}

  /// Converts a Pod. Empty if it is unscheduled, has a controller other than a Job, or does not
  /// identify its package and stage. A Pod without a controller is converted, because deleting a
  /// Job can orphan its Pods.
  public static Optional<OwnedAttempt> of(Pod stored) {
    ObjectMeta meta = stored.getMetadata();
    Optional<OwnerReference> job = OwnerReferences.job(meta);
    PodSpec spec = stored.getSpec();
    String node = spec == null ? "" : NullDefaults.text(spec.getNodeName());
    Map<String, String> labels = NullDefaults.map(meta.getLabels());
    String nodeWright = NullDefaults.text(labels.get(Keys.NAME));
    boolean foreign = job.isEmpty() && OwnerReferences.controller(meta).isPresent();
    if (foreign || nodeWright.isEmpty() || node.isEmpty()) {
      return Optional.empty();
    }
    Optional<JobKey> annotated =
        PackageIdentity.parse(NullDefaults.map(meta.getAnnotations()).get(Keys.PACKAGE))
            .map(known -> new JobKey(nodeWright, known.ref(), known.stage(), node))
            .or(() -> InspectionJobs.key(meta, nodeWright, node));
    return annotated
        .or(() -> JobLabels.key(labels, nodeWright, node))
        .map(
            key ->
                new OwnedAttempt(
                    job.map(OwnerReference::getUid).orElse(""),
                    key,
                    annotated.isPresent(),
                    attempt(meta, stored.getSpec(), stored.getStatus())));
  }

  private static Attempt attempt(ObjectMeta meta, PodSpec spec, @Nullable PodStatus stored) {
    PodStatus status = stored == null ? new PodStatus() : stored;
    Instant created = Times.parse(meta.getCreationTimestamp()).orElse(Instant.EPOCH);
    // The kubelet's times come from its node's clock, so only their differences are used.
    Duration toServerTime =
        Times.parse(status.getStartTime())
            .map(start -> Duration.between(start, created))
            .orElse(Duration.ZERO);
    List<Attempt.Container> containers = new ArrayList<>();
    NullDefaults.list(status.getInitContainerStatuses())
        .forEach(each -> container(each, toServerTime).ifPresent(containers::add));
    NullDefaults.list(status.getContainerStatuses())
        .forEach(each -> container(each, toServerTime).ifPresent(containers::add));
    containers.removeIf(each -> startedSidecar(spec, each));
    boolean sidecarRemains =
        NullDefaults.list(spec.getContainers()).size() > 1
            && phase(status) != Attempt.Phase.SUCCEEDED
            && containers.stream().anyMatch(AttemptViews::endsStage);
    return new Attempt(
        meta.getName(),
        NullDefaults.text(meta.getUid()),
        created,
        sidecarRemains ? Attempt.Phase.SUCCEEDED : phase(status),
        meta.getDeletionTimestamp() != null,
        disrupted(status),
        sidecarRemains ? Attempt.SIDECAR_REMAINS : NullDefaults.text(status.getReason()),
        NullDefaults.text(status.getMessage()),
        containers);
  }

  /// The kubelet kills an injected sidecar in the end, and its exit code would hide a step's error.
  private static boolean startedSidecar(PodSpec spec, Attempt.Container container) {
    return !(container.state() instanceof Attempt.ContainerState.Waiting)
        && NullDefaults.list(spec.getInitContainers()).stream()
            .anyMatch(
                each ->
                    "Always".equals(each.getRestartPolicy())
                        && container.name().equals(each.getName()));
  }

  private static boolean endsStage(Attempt.Container container) {
    return container.name().equals(JobLayout.MAIN_CONTAINER)
        && container.state() instanceof Attempt.ContainerState.Terminated ended
        && ended.exitCode() == 0;
  }

  private static Attempt.Phase phase(PodStatus status) {
    return switch (NullDefaults.text(status.getPhase())) {
      case "", "Pending" -> Attempt.Phase.PENDING;
      case "Running" -> Attempt.Phase.RUNNING;
      case "Succeeded" -> Attempt.Phase.SUCCEEDED;
      case "Failed" -> Attempt.Phase.FAILED;
      default -> Attempt.Phase.UNKNOWN;
    };
  }

  private static boolean disrupted(PodStatus status) {
    return NullDefaults.list(status.getConditions()).stream()
        .anyMatch(
            each ->
                JobLayout.DISRUPTION_TARGET.equals(each.getType())
                    && "True".equals(each.getStatus()));
  }

  private static Optional<Attempt.Container> container(
      ContainerStatus stored, Duration toServerTime) {
    return state(stored.getState(), toServerTime)
        .map(
            state ->
                new Attempt.Container(
                    NullDefaults.text(stored.getName()),
                    NullDefaults.text(stored.getImage()),
                    NullDefaults.number(stored.getRestartCount(), 0),
                    state,
                    lastMessage(stored.getLastState()),
                    imageId(stored)));
  }

  /// The container's image ID, for inspection containers only. Nothing reads the ID of other
  /// containers, and it would enlarge the cache.
  private static String imageId(ContainerStatus stored) {
    return InspectionJob.CONTAINER.equals(stored.getName())
            || InspectionJob.COPY_CONTAINER.equals(stored.getName())
        ? NullDefaults.text(stored.getImageID())
        : "";
  }

  private static String lastMessage(@Nullable ContainerState last) {
    ContainerStateTerminated ended = last == null ? null : last.getTerminated();
    return ended == null ? "" : NullDefaults.text(ended.getMessage());
  }

  private static Optional<Attempt.ContainerState> state(
      @Nullable ContainerState stored, Duration toServerTime) {
    if (stored == null) {
      return Optional.empty();
    }
    ContainerStateTerminated ended = stored.getTerminated();
    if (ended != null) {
      return Optional.of(
          new Attempt.ContainerState.Terminated(
              NullDefaults.number(ended.getExitCode(), 0),
              NullDefaults.text(ended.getReason()),
              NullDefaults.text(ended.getMessage()),
              Times.parse(ended.getFinishedAt())
                  .map(time -> time.plus(toServerTime))
                  .orElse(Instant.EPOCH)));
    }
    if (stored.getRunning() != null) {
      return Optional.of(new Attempt.ContainerState.Running());
    }
    ContainerStateWaiting waiting = stored.getWaiting();
    return waiting == null
        ? Optional.empty()
        : Optional.of(
            new Attempt.ContainerState.Waiting(
                NullDefaults.text(waiting.getReason()), NullDefaults.text(waiting.getMessage())));
  }
}
