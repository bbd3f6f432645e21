package io.nodewright.sandbox.hollow;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.job.JobLayout;
import io.nodewright.sandbox.kubelet.ContainerExit;
import io.nodewright.sandbox.kubelet.ContainerRuntime;
import io.nodewright.sandbox.kubelet.PodSandbox;
import io.nodewright.sandbox.kubelet.PodSandboxResult;
import io.nodewright.sandbox.kubelet.RunningContainer;
import io.nodewright.sandbox.kubelet.StartOutcome;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// The container runtime of hollow nodes. Simulates each container with a timer.
public final class HollowRuntime implements ContainerRuntime {
  private final HollowStep.Rule rule;
  private final Reporting reporting;

  /// @param rule decides each container's duration and exit code
  public HollowRuntime(HollowStep.Rule rule, Reporting reporting) {
    this.rule = rule;
    this.reporting = reporting;
  }

  @Override
  public PodSandboxResult open(Pod pod) {
    return new PodSandboxResult.Opened(new HollowPod(pod));
  }

  @Override
  public Reporting reporting(Pod pod) {
    return reporting;
  }

  @Override
  public boolean up() {
    return true;
  }

  /// The container's termination message. A hollow host has no drift.
  private String report(Pod pod, Container container) {
    String mode = NullDefaults.list(container.getArgs()).stream().findFirst().orElse("");
    if (mode.equals("needs-interrupt")
        || NullDefaults.list(container.getEnv()).stream()
            .anyMatch(each -> each.getName().equals(JobLayout.ASK_INTERRUPT))) {
      return rule.needsInterrupt(pod) ? "result=interrupt" : "result=live";
    }
    return mode.equals("recheck") ? "result=clean" : "";
  }

  private final class HollowPod implements PodSandbox {
    private final Pod pod;

    private HollowPod(Pod pod) {
      this.pod = pod;
    }

    @Override
    public StartOutcome start(Container container, int attempt) {
      HollowStep step = rule.of(pod, container, attempt);
      String id =
          "hollow://%s/%s/%d".formatted(pod.getMetadata().getUid(), container.getName(), attempt);
      return new StartOutcome.Started(new HollowContainer(id, step, report(pod, container)));
    }

    @Override
    public void close() {
      // Nothing to clean up.
    }
  }

  private static final class HollowContainer implements RunningContainer {
    private final String id;
    private final Instant startedAt = Instant.now();
    private final CompletableFuture<ContainerExit> exit = new CompletableFuture<>();

    private HollowContainer(String id, HollowStep step, String message) {
      this.id = id;
      ContainerExit end = ContainerExit.of(step.exitCode(), message, startedAt.plus(step.takes()));
      if (step.takes().isZero()) {
        exit.complete(end);
      } else {
        exit.completeOnTimeout(end, step.takes().toMillis(), TimeUnit.MILLISECONDS);
      }
    }

    @Override
    public String id() {
      return id;
    }

    @Override
    public String imageId() {
      return "hollow";
    }

    @Override
    public Instant startedAt() {
      return startedAt;
    }

    @Override
    public CompletableFuture<ContainerExit> exit() {
      return exit;
    }

    @Override
    public void terminate() {
      exit.complete(ContainerExit.of(143, "", Instant.now()));
    }

    @Override
    public void kill() {
      exit.complete(ContainerExit.of(137, "", Instant.now()));
    }
  }
}
