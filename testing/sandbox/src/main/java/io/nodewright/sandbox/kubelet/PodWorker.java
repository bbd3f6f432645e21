package io.nodewright.sandbox.kubelet;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.nodewright.sandbox.kubelet.ContainerSupervisor.Outcome;
import io.nodewright.sandbox.kubelet.ContainerSupervisor.RestartPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/// Runs one pod from binding to termination, on its own thread.
final class PodWorker implements Runnable {
  private static final Duration OPEN_RETRY_DELAY = Duration.ofMillis(500);
  private static final PodDisposition ACTIVE = new PodDisposition.Active();
  private static final Duration REMOVE_PAUSE = Duration.ofMillis(500);

  private final Pod pod;
  private final NodeRuntime node;
  private final KubeletContext parts;
  private final TerminationSignal termination = new TerminationSignal();
  private final PodContainerStates progress;
  private final PodStatusWriter reporter;
  private final PodContext work;
  private final Instant startTime;
  private final AtomicReference<PodDisposition> disposition =
      new AtomicReference<>(new PodDisposition.Active());
  private final AtomicReference<String> reportedPhase = new AtomicReference<>("");
  private PodStatus lastReported;

  PodWorker(Pod pod, NodeRuntime node, KubeletContext parts) {
    this.pod = pod;
    this.node = node;
    this.parts = parts.on(node);
    this.lastReported = pod.getStatus();
    this.progress = new PodContainerStates(pod);
    this.reporter = new PodStatusWriter(pod, this.parts.api(), parts.executor());
    this.work = new PodContext(pod, termination, progress, parts.backOff(), this::reportStatus);
    String known = pod.getStatus().getStartTime();
    this.startTime = known == null ? Instant.now() : Instant.parse(known);
  }

  TerminationSignal termination() {
    return termination;
  }

  @Override
  public void run() {
    Optional<PodDisposition.Rejected> refused =
        pod.getStatus().getStartTime() == null ? node.faults().refusal(pod) : Optional.empty();
    if (refused.isPresent()) {
      disposition.set(refused.get());
      reportStatus();
    } else {
      setDeadline();
      if (!recoveredAsLost()) {
        reportStatus();
        work();
      }
    }
    finish();
  }

  private void setDeadline() {
    Long seconds = pod.getSpec().getActiveDeadlineSeconds();
    if (seconds != null) {
      Duration left = Duration.between(Instant.now(), startTime.plusSeconds(seconds));
      termination.endAfter(left, new TerminationReason.DeadlineExceeded(gracePeriod()));
    }
  }

  /// Restores the container states of a pod whose containers a kubelet restart killed. Returns true
  /// if the pod had started and cannot run again, because its restart policy is `Never`.
  private boolean recoveredAsLost() {
    boolean started =
        pod.getStatus().getStartTime() != null && progress.recover(pod, Instant.now());
    if (started && pod.getSpec().getRestartPolicy().equals("Never")) {
      disposition.set(new PodDisposition.Terminated("", ""));
      return true;
    }
    return false;
  }

  private void work() {
    Outcome outcome;
    do {
      Optional<PodSandbox> home = open();
      if (home.isEmpty()) {
        return;
      }
      try (PodSandbox opened = home.get()) {
        outcome = runContainers(opened);
      }
    } while (outcome == Outcome.NODE_LOST && restartable());
  }

  private boolean restartable() {
    return !pod.getSpec().getRestartPolicy().equals("Never");
  }

  private Optional<PodSandbox> open() {
    while (termination.ending().isEmpty()) {
      switch (node.runtime().open(pod)) {
        case PodSandboxResult.Opened(var home) -> {
          return Optional.of(home);
        }
        case PodSandboxResult.Waiting _ -> termination.pause(OPEN_RETRY_DELAY);
      }
    }
    return Optional.empty();
  }

  private Outcome runContainers(PodSandbox home) {
    String policy = pod.getSpec().getRestartPolicy();
    for (Container container : pod.getSpec().getInitContainers()) {
      Outcome outcome =
          new ContainerSupervisor(work, home, container, RestartPolicy.ofInit(policy)).run();
      if (outcome != Outcome.SUCCEEDED) {
        return outcome;
      }
    }
    List<CompletableFuture<Outcome>> running =
        pod.getSpec().getContainers().stream()
            .map(
                container ->
                    CompletableFuture.supplyAsync(
                        () ->
                            new ContainerSupervisor(
                                    work, home, container, RestartPolicy.ofMain(policy))
                                .run(),
                        parts.executor()))
            .toList();
    List<Outcome> outcomes = running.stream().map(CompletableFuture::join).toList();
    return outcomes.contains(Outcome.NODE_LOST) ? Outcome.NODE_LOST : outcomes.getFirst();
  }

  private void finish() {
    Optional<TerminationReason> ending = termination.ending();
    if (ending.isPresent()) {
      switch (ending.get()) {
        case TerminationReason.SandboxStopped _ -> {
          reporter.close();
          return;
        }
        case TerminationReason.DeadlineExceeded _ ->
            disposition.set(
                new PodDisposition.Terminated(
                    "DeadlineExceeded",
                    "Pod was active on the node longer than the specified deadline"));
        case TerminationReason.Deleted _ ->
            disposition.compareAndSet(ACTIVE, new PodDisposition.Terminated("", ""));
      }
      progress.markUnfinishedUnknown(Instant.now());
    }
    reportStatus();
    reporter.flushed().join();
  }

  /// Completes a requested deletion. Retries until it succeeds or the sandbox shuts down.
  void removeIfDeleted() {
    if (termination.ending().filter(TerminationReason.Deleted.class::isInstance).isEmpty()) {
      return;
    }
    while (parts.api().remove(pod) == PodApi.Result.TRY_AGAIN && !parts.executor().isShutdown()) {
      new CompletableFuture<Void>()
          .completeOnTimeout(
              null, REMOVE_PAUSE.toMillis(), java.util.concurrent.TimeUnit.MILLISECONDS)
          .join();
    }
  }

  private synchronized void reportStatus() {
    if (termination
        .ending()
        .filter(TerminationReason.SandboxStopped.class::isInstance)
        .isPresent()) {
      return;
    }
    PodStatusInputs facts =
        new PodStatusInputs(
            progress.init(), progress.main(), disposition.get(), startTime, node.address());
    PodPhase phase = PodPhase.of(facts, pod.getSpec().getRestartPolicy());
    ContainerRuntime.Reporting reporting = node.runtime().reporting(pod);
    boolean reportable =
        switch (reporting) {
          case EVERY_CHANGE -> true;
          case PHASES -> phase != PodPhase.PENDING || anythingRuns(facts);
          case END -> phase.terminal();
        };
    // With PHASES or END reporting, write the status once per phase, not per container change.
    String phaseKey = phase.text() + disposition.get();
    boolean fresh = !phaseKey.equals(reportedPhase.get());
    if (reportable && (reporting == ContainerRuntime.Reporting.EVERY_CHANGE || fresh)) {
      reportedPhase.set(phaseKey);
      lastReported = PodStatusReport.of(withLastReportedStatus(), facts, Instant.now());
      reporter.report(lastReported, phase.terminal() ? Duration.ZERO : node.faults().statusDelay());
    }
  }

  /// The pod with its last reported status, so that unchanged conditions keep their timestamps.
  private Pod withLastReportedStatus() {
    Pod seen = new Pod();
    seen.setSpec(pod.getSpec());
    seen.setStatus(lastReported);
    return seen;
  }

  private static boolean anythingRuns(PodStatusInputs facts) {
    return facts.init().values().stream().anyMatch(ContainerRecord::everRan);
  }

  private Duration gracePeriod() {
    Long seconds = pod.getSpec().getTerminationGracePeriodSeconds();
    return Duration.ofSeconds(seconds == null ? 30 : seconds);
  }
}
