package io.nodewright.simulation.node;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.simulation.fault.StepInfo;
import io.nodewright.simulation.fault.StepOutcome;
import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;

/// Mounts a Pod's volumes, then pulls and runs its containers in order. A failed container is
/// restarted if the restart policy allows it.
final class ContainerRunner {

  private static final Duration FIRST_MOUNT_RETRY = Duration.ofMillis(500);
  private static final Duration LONGEST_MOUNT_RETRY = Duration.ofMinutes(2);
  private static final Duration CONFIG_RETRY = Duration.ofSeconds(10);
  private static final Duration MAIN_TAKES = Duration.ofMillis(100);
  private static final int KILLED = 137;

  /// How long the agent waits for a requested reboot to begin before it fails.
  private static final Duration NO_SHUTDOWN = Duration.ofSeconds(10);

  private static final String ENDS = "container ends";

  private final Kubelet kubelet;
  private final Pod pod;
  private final PodContainers containers;
  private final PodConfigMaps files;
  private final PodSteps steps;
  private final PodStatusWriter report;
  private final Runnable over;
  private EventQueue.Entry timer = EventQueue.Entry.NONE;
  private Duration mountRetry = FIRST_MOUNT_RETRY;
  private int pullMisses;
  private int failures;

  /// @param over called when no container is left to run
  ContainerRunner(
      Kubelet kubelet,
      Pod pod,
      PodContainers containers,
      PodSteps steps,
      PodStatusWriter report,
      Runnable over) {
    this.kubelet = kubelet;
    this.pod = pod;
    this.containers = containers;
    this.files = new PodConfigMaps(pod, kubelet.server());
    this.steps = steps;
    this.report = report;
    this.over = over;
  }

  /// Starts the Pod, or resumes it at its first unfinished container.
  void begin() {
    if (files.setUp()) {
      next();
      return;
    }
    timer = kubelet.after(mountRetry, "mount", this::begin);
    Duration longer = mountRetry.multipliedBy(2);
    mountRetry = longer.compareTo(LONGEST_MOUNT_RETRY) > 0 ? LONGEST_MOUNT_RETRY : longer;
  }

  /// Cancels the pending container start or exit.
  void stop() {
    timer.cancel();
  }

  private void next() {
    int index = containers.next();
    if (index == containers.size()) {
      over.run();
    } else {
      start(index);
    }
  }

  private void start(int index) {
    Container container = containers.container(index);
    if (!kubelet.pull(steps.facts(), container, pullMisses)) {
      pullMisses++;
      kubelet.counts().fired("image missing");
      wait(index, "ErrImagePull", "image not found: " + container.getImage());
      Duration pause = backOff(pullMisses + 1);
      timer = kubelet.after(pause.dividedBy(10), "pull", () -> backOffPull(index, pause));
      return;
    }
    String problem = files.problem(container);
    if (!problem.isEmpty()) {
      kubelet.counts().fired("container not created");
      wait(index, "CreateContainerConfigError", problem);
      timer = kubelet.after(CONFIG_RETRY, "create container", () -> start(index));
      return;
    }
    pullMisses = 0;
    containers.change(index, record -> record.runs(kubelet.now()));
    report.writeCurrent();
    if (containers.isInit(index)) {
      run(index, steps.begin(index, files.config()));
    } else if (!"Always".equals(pod.getSpec().getRestartPolicy())) {
      timer = kubelet.after(MAIN_TAKES, ENDS, () -> ended(index, 0, "Completed"));
    }
  }

  private void backOffPull(int index, Duration pause) {
    String image = containers.container(index).getImage();
    wait(index, "ImagePullBackOff", "Back-off pulling image \"%s\"".formatted(image));
    timer = kubelet.after(pause, "pull", () -> start(index));
  }

  private void wait(int index, String reason, String message) {
    containers.change(index, record -> record.waits(reason, message));
    report.writeCurrent();
  }

  private void run(int index, StepInfo step) {
    if (step.step() == StepInfo.Step.INTERRUPT) {
      interrupt(index, step, steps.interrupt(index));
    } else {
      work(index, step);
    }
  }

  /// Runs the interrupt, unless the agent has already run it for this `SKYHOOK_RESOURCE_ID`.
  private void interrupt(int index, StepInfo step, AgentInterrupt interrupt) {
    if (!AgentCall.get(interrupt::start)) {
      timer = kubelet.after(MAIN_TAKES, ENDS, () -> interrupted(index, step));
      return;
    }
    if (!interrupt.reboots()) {
      switch (interrupt.brokenByConfig()
          ? new StepOutcome.Exits(MAIN_TAKES, 1)
          : kubelet.faults().step(step)) {
        case StepOutcome.Exits(Duration takes, int code) when code == 0 ->
            timer =
                kubelet.after(
                    takes,
                    ENDS,
                    () -> {
                      AgentCall.run(interrupt::finish);
                      interrupted(index, step);
                    });
        case StepOutcome.Hangs _ -> kubelet.counts().fired("interrupt hangs");
        case StepOutcome.Exits _, StepOutcome.OutOfMemory _, StepOutcome.KilledAfterWork _ -> {
          kubelet.counts().fired("interrupt failed");
          timer = kubelet.after(MAIN_TAKES, ENDS, () -> ended(index, 1, "Error"));
        }
      }
      return;
    }
    switch (kubelet.faults().step(step)) {
      case StepOutcome.Exits(Duration takes, int code) when code == 0 -> {
        boolean seesShutdown = takes.toMillis() % 2 == 0;
        timer =
            kubelet.after(
                takes,
                "reboot",
                () -> {
                  kubelet.counts().fired("reboot by an interrupt");
                  if (seesShutdown) {
                    interrupted(index, step);
                  }
                  kubelet.reboot();
                });
      }
      case StepOutcome.Hangs _ -> {
        // Simulate a node that never returns from its reboot. Power off at once: the scenario
        // powers machines on when its faults end, and a delayed power-off could come after that.
        timer =
            kubelet.after(
                Duration.ZERO,
                "reboot",
                () -> {
                  kubelet.counts().fired("reboot that does not come back");
                  kubelet.powerOff();
                });
      }
      case StepOutcome.Exits _, StepOutcome.OutOfMemory _, StepOutcome.KilledAfterWork _ -> {
        kubelet.counts().fired("reboot without effect");
        timer = kubelet.after(NO_SHUTDOWN, ENDS, () -> ended(index, 1, "Error"));
      }
    }
  }

  private void interrupted(int index, StepInfo step) {
    steps.succeeded(step, files.config());
    ended(index, 0, "Completed");
  }

  private void work(int index, StepInfo step) {
    switch (kubelet.faults().step(step)) {
      case StepOutcome.Exits(Duration takes, int code) when code == 0 ->
          timer = kubelet.after(takes, ENDS, () -> worked(index, step));
      case StepOutcome.Exits(Duration takes, int code) -> {
        kubelet.counts().fired(code == KILLED ? "step killed" : "step failed");
        timer = kubelet.after(takes, ENDS, () -> ended(index, code, "Error"));
      }
      case StepOutcome.OutOfMemory(Duration takes) -> {
        kubelet.counts().fired("step out of memory");
        timer = kubelet.after(takes, ENDS, () -> ended(index, KILLED, "OOMKilled"));
      }
      case StepOutcome.Hangs _ -> kubelet.counts().fired("step hangs");
      case StepOutcome.KilledAfterWork(Duration takes) -> {
        kubelet.counts().fired("step killed after its work");
        timer =
            kubelet.after(
                takes,
                ENDS,
                () -> {
                  steps.succeeded(step, files.config());
                  ended(index, KILLED, "Error");
                });
      }
    }
  }

  private void worked(int index, StepInfo step) {
    steps.succeeded(step, files.config());
    String message = steps.report(step, files.config());
    boolean invalid = message.startsWith("result=invalid");
    ended(index, invalid ? 1 : 0, invalid ? "Error" : "Completed", message);
  }

  private void ended(int index, int code, String reason) {
    ended(index, code, reason, "");
  }

  private void ended(int index, int code, String reason, String message) {
    containers.change(index, record -> record.ends(code, reason, message, kubelet.now()));
    kubelet.whenUp(this, () -> afterEnd(index, code));
  }

  private void afterEnd(int index, int code) {
    if (code == 0) {
      failures = 0;
      next();
    } else if ("Never".equals(pod.getSpec().getRestartPolicy())) {
      over.run();
    } else {
      startAgain(index);
    }
  }

  private void startAgain(int index) {
    failures++;
    Duration pause = backOff(failures);
    if (pause.isZero()) {
      report.writeCurrent();
      start(index);
    } else {
      wait(index, "CrashLoopBackOff", "back-off restarting failed container");
      timer = kubelet.after(pause, "restart", () -> start(index));
    }
  }

  /// The delay after consecutive failures: none at first, then 10, 20, 40 … up to 300 seconds.
  private static Duration backOff(int failures) {
    return Duration.ofSeconds(failures <= 1 ? 0 : Math.min(300, 10L << Math.min(failures - 2, 10)));
  }
}
