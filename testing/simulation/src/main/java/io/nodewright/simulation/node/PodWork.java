package io.nodewright.simulation.node;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.nodewright.api.value.NullDefaults;
import io.nodewright.api.value.Times;
import io.nodewright.simulation.fault.PodFate;
import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// The kubelet's handling of one Pod, from admission to termination.
final class PodWork {

  private static final int TERMINATED = 143;
  private static final int KILLED = 137;
  private static final long DEFAULT_GRACE = 30;

  private final Kubelet kubelet;
  private final Pod pod;
  private final PodContainers containers;
  private final PodSteps steps;
  private final PodReport report;
  private final PodRun run;
  private EventQueue.Entry timer = EventQueue.Entry.NONE;
  private EventQueue.Entry deadline = EventQueue.Entry.NONE;
  private State state = State.NEW;
  private boolean goes;

  PodWork(Kubelet kubelet, Pod pod) {
    this.kubelet = kubelet;
    this.pod = pod;
    this.containers = new PodContainers(pod);
    this.steps = new PodSteps(kubelet, pod);
    this.report = new PodReport(kubelet, pod, containers);
    this.run = new PodRun(kubelet, pod, containers, steps, report, () -> finish("", ""));
  }

  private enum State {
    /// Seen, but not yet admitted.
    NEW,
    /// Ignored by the kubelet, which reports no further status.
    SILENT,
    /// Admitted and running.
    WORKING,
    /// Its containers are terminating.
    ENDING,
    /// Finished or rejected.
    OVER
  }

  /// Whether the kubelet ignores the Pod.
  boolean silent() {
    return state == State.SILENT;
  }

  /// Admits, rejects or ignores a new Pod, as the fault plan decides.
  void meet() {
    switch (kubelet.faults().pod(steps.facts())) {
      case PodFate.NeverAcknowledged _ -> {
        kubelet.counts().fired("pod never acknowledged");
        state = State.SILENT;
      }
      case PodFate.Refused(Duration after, String reason) ->
          timer = kubelet.after(after, "refuse a pod", () -> refuse(reason));
      case PodFate.Accepted(Duration after) ->
          timer = kubelet.after(after, "accept a pod", this::accept);
    }
  }

  /// Resumes a Pod that was admitted before a reboot, which killed its containers.
  ///
  /// @param newMachine whether they ran on an earlier machine with the same name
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
  void isOver() {
    state = State.OVER;
  }

  private void refuse(String reason) {
    kubelet.counts().fired("pod refused");
    state = State.OVER;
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
    report.now();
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
    goes = true;
    switch (state) {
      case SILENT, ENDING -> {}
      case OVER -> removeIfDeleted();
      case NEW, WORKING -> {
        if (kubelet.faults().stuckTerminating(steps.facts())) {
          kubelet.counts().fired("pod stuck terminating");
          state = State.SILENT;
          drop();
        } else {
          end("", "", grace);
        }
      }
    }
  }

  /// Handles the Pod's removal from the API server, which kills its containers.
  void vanished() {
    state = State.OVER;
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
    state = State.ENDING;
    if (!containers.anyRuns()) {
      finish(reason, message);
      return;
    }
    Duration wanted = kubelet.faults().endsAfterAsked(steps.facts());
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
    if (state == State.ENDING) {
      containers.giveUp(kubelet.now());
    }
    state = State.OVER;
    report.over(reason, message);
    removeIfDeleted();
  }

  private void removeIfDeleted() {
    if (goes) {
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
