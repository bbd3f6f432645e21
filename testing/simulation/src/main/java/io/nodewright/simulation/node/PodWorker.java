package io.nodewright.simulation.node;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.Times;
import io.nodewright.simulation.fault.PodAdmission;
import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// The kubelet's handling of one Pod, from first seeing it to its termination.
final class PodWorker {

  private static final int TERMINATED = 143;
  private static final int KILLED = 137;
  private static final long DEFAULT_GRACE = 30;

  private final Kubelet kubelet;
  private final Pod pod;
  private final PodContainers containers;
  private final PodSteps steps;
  private final PodStatusWriter report;
  private final ContainerRunner run;
  private EventQueue.Entry timer = EventQueue.Entry.NONE;
  private EventQueue.Entry deadline = EventQueue.Entry.NONE;
  private State state = State.NEW;
  private boolean deleting;

  PodWorker(Kubelet kubelet, Pod pod) {
    this.kubelet = kubelet;
    this.pod = pod;
    this.containers = new PodContainers(pod);
    this.steps = new PodSteps(kubelet, pod);
    this.report = new PodStatusWriter(kubelet, pod, containers);
    this.run = new ContainerRunner(kubelet, pod, containers, steps, report, () -> finish("", ""));
  }

  private enum State {
    /// Seen, but not yet accepted or rejected.
    NEW,
    /// An injected fault makes the kubelet ignore the Pod and report no status for it.
    IGNORED,
    /// Accepted and running.
    WORKING,
    /// Its containers are terminating.
    TERMINATING,
    /// Finished or rejected.
    FINISHED
  }

  boolean ignored() {
    return state == State.IGNORED;
  }

  /// Accepts, rejects or ignores a new Pod, depending on the injected faults.
  void admit() {
    switch (kubelet.faults().pod(steps.facts())) {
      case PodAdmission.NeverAcknowledged _ -> {
        kubelet.counts().fired("pod never acknowledged");
        state = State.IGNORED;
      }
      case PodAdmission.Rejected(Duration after, String reason) ->
          timer = kubelet.after(after, "refuse a pod", () -> refuse(reason));
      case PodAdmission.Accepted(Duration after) ->
          timer = kubelet.after(after, "accept a pod", this::accept);
    }
  }

  /// Resumes a Pod after a reboot has killed its containers.
  ///
  /// @param newMachine whether the containers ran on an earlier machine with the same name
  void takeOver(boolean newMachine) {
    state = State.WORKING;
    report.startedAt(Times.parse(pod.getStatus().getStartTime()).orElse(kubelet.now()));
    containers.adopt(pod);
    boolean ran = containers.anyEverRan();
    if (ran) {
      kubelet.counts().fired("containers lost");
      containers.lose(
          newMachine || kubelet.faults().containersForgotten(steps.facts()), kubelet.now());
    }
    setDeadline();
    if (ran && "Never".equals(pod.getSpec().getRestartPolicy())) {
      finish("", "");
    } else {
      containers.startOver();
      run.begin();
    }
  }

  /// Marks a Pod as already finished, so that only its deletion remains to be handled.
  void markFinished() {
    state = State.FINISHED;
  }

  private void refuse(String reason) {
    kubelet.counts().fired("pod refused");
    state = State.FINISHED;
    report.refused(reason, "Pod was rejected: " + reason);
    removeIfDeleted();
  }

  private void accept() {
    if (kubelet.untoleratedTaint(pod)) {
      refuse("TaintToleration");
      return;
    }
    state = State.WORKING;
    report.startedAt(kubelet.now());
    setDeadline();
    report.writeCurrent();
    run.begin();
  }

  private void setDeadline() {
    Long seconds = pod.getSpec().getActiveDeadlineSeconds();
    if (seconds != null) {
      Instant due = report.startTime().plusSeconds(seconds);
      deadline =
          kubelet.after(
              Duration.between(kubelet.now(), due), "pod deadline", this::deadlineExceeded);
    }
  }

  private void deadlineExceeded() {
    kubelet.counts().fired("pod deadline exceeded");
    Long grace = pod.getSpec().getTerminationGracePeriodSeconds();
    end(
        "DeadlineExceeded",
        "Pod was active on the node longer than the specified deadline",
        Duration.ofSeconds(grace == null ? DEFAULT_GRACE : grace));
  }

  /// Terminates the Pod, as a kubelet does under node pressure or at shutdown.
  void evict(String reason, String message) {
    if (state == State.NEW || state == State.WORKING) {
      report.disrupted("TerminationByKubelet", message);
      end(reason, message, Duration.ZERO);
    }
  }

  /// Handles the start of the Pod's graceful deletion.
  void deleted(Duration grace) {
    deleting = true;
    switch (state) {
      case IGNORED, TERMINATING -> {}
      case FINISHED -> removeIfDeleted();
      case NEW, WORKING -> {
        if (kubelet.faults().stuckTerminating(steps.facts())) {
          kubelet.counts().fired("pod stuck terminating");
          state = State.IGNORED;
          drop();
        } else {
          end("", "", grace);
        }
      }
    }
  }

  /// Handles the Pod's removal from the API server, which kills its containers.
  void vanished() {
    state = State.FINISHED;
    drop();
  }

  /// Cancels all of the Pod's pending events.
  void drop() {
    timer.cancel();
    deadline.cancel();
    run.stop();
    kubelet.forget(run);
  }

  private void end(String reason, String message, Duration grace) {
    drop();
    state = State.TERMINATING;
    if (!containers.anyRuns()) {
      finish(reason, message);
      return;
    }
    Duration wanted = kubelet.faults().shutdownTime(steps.facts());
    boolean killed = wanted.compareTo(grace) > 0;
    timer =
        kubelet.after(
            killed ? grace : wanted,
            "container ends",
            () -> {
              containers.endRunning(killed ? KILLED : TERMINATED, kubelet.now());
              kubelet.whenUp(run, () -> finish(reason, message));
            });
  }

  private void finish(String reason, String message) {
    drop();
    if (state == State.TERMINATING) {
      containers.giveUp(kubelet.now());
    }
    state = State.FINISHED;
    report.writeTerminal(reason, message);
    removeIfDeleted();
  }

  private void removeIfDeleted() {
    if (deleting) {
      kubelet.removeSoon(pod);
    }
  }

  /// Whether the Pod's stored phase is Succeeded or Failed.
  static boolean terminal(Pod pod) {
    String phase = Optional.ofNullable(pod.getStatus()).map(PodStatus::getPhase).orElse("");
    return NullDefaults.text(phase).equals("Succeeded")
        || NullDefaults.text(phase).equals("Failed");
  }
}
