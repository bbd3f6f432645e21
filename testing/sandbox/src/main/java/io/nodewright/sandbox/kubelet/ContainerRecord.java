package io.nodewright.sandbox.kubelet;

import io.nodewright.sandbox.kubelet.ContainerState.Running;
import io.nodewright.sandbox.kubelet.ContainerState.Terminated;
import io.nodewright.sandbox.kubelet.ContainerState.Waiting;
import java.util.List;

/// The kubelet's immutable record of one container, from which its status is built.
///
/// @param before the previous run; at most one element
/// @param imageId empty until the image is found
record ContainerRecord(
    ContainerState state, List<Terminated> before, int restarts, String imageId) {
  ContainerRecord {
    before = List.copyOf(before);
  }

  static ContainerRecord waiting(String reason) {
    return new ContainerRecord(new Waiting(reason, ""), List.of(), 0, "");
  }

  ContainerRecord toWaiting(String reason, String message) {
    return new ContainerRecord(new Waiting(reason, message), lastRun(), restarts, imageId);
  }

  /// Returns a copy in the running state. Every run after the first counts as a restart.
  ContainerRecord toRunning(RunningContainer container) {
    return new ContainerRecord(
        new Running(container.id(), container.startedAt(), container.ready().isDone()),
        lastRun(),
        lastRun().isEmpty() ? restarts : restarts + 1,
        container.imageId());
  }

  /// Returns a copy marked ready, or this record if `container` is no longer the current run.
  ContainerRecord toReady(RunningContainer container) {
    return state instanceof Running(var id, var startedAt, _) && id.equals(container.id())
        ? new ContainerRecord(new Running(id, startedAt, true), before, restarts, imageId)
        : this;
  }

  ContainerRecord toTerminated(ContainerExit exit) {
    Terminated ended =
        switch (state) {
          case Running(var id, var startedAt, _) -> new Terminated(id, startedAt, exit);
          case Terminated(var id, var startedAt, _) -> new Terminated(id, startedAt, exit);
          case Waiting _ -> new Terminated("", exit.finishedAt(), exit);
        };
    return new ContainerRecord(ended, before, restarts, imageId);
  }

  boolean ready() {
    return state instanceof Running(_, _, var ready) && ready;
  }

  boolean succeeded() {
    return state instanceof Terminated(_, _, var exit) && exit.succeeded();
  }

  boolean failed() {
    return state instanceof Terminated(_, _, var exit) && !exit.succeeded();
  }

  boolean everRan() {
    return !(state instanceof Waiting) || !before.isEmpty();
  }

  private List<Terminated> lastRun() {
    return state instanceof Terminated ended ? List.of(ended) : before;
  }
}
