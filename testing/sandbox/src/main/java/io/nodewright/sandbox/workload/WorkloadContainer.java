package io.nodewright.sandbox.workload;

import io.nodewright.sandbox.kubelet.ContainerExit;
import io.nodewright.sandbox.kubelet.RunningContainer;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// A workload container, simulated with timers.
final class WorkloadContainer implements RunningContainer {
  private static final int KILLED = 137;

  private final String id;
  private final Workload workload;
  private final Instant startedAt = Instant.now();
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  private final CompletableFuture<ContainerExit> exit = new CompletableFuture<>();
  private final Consumer<WorkloadEnd.How> ended;
  private long sigtermNanos;
  private boolean sigtermSent;

  /// @param down completes when the node goes down
  /// @param ended called once, with the cause of termination
  WorkloadContainer(
      String id, Workload workload, CompletableFuture<Void> down, Consumer<WorkloadEnd.How> ended) {
    this.id = id;
    this.workload = workload;
    this.ended = ended;
    if (workload.readyAfter().isZero()) {
      ready.complete(null);
    } else {
      ready.completeOnTimeout(null, workload.readyAfter().toMillis(), TimeUnit.MILLISECONDS);
    }
    var _ = down.thenRun(() -> end(ContainerExit.lost(Instant.now()), new WorkloadEnd.How.Node()));
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public String imageId() {
    return Workload.IMAGE;
  }

  @Override
  public Instant startedAt() {
    return startedAt;
  }

  @Override
  public CompletableFuture<Void> ready() {
    return ready;
  }

  @Override
  public CompletableFuture<ContainerExit> exit() {
    return exit;
  }

  @Override
  public synchronized void terminate() {
    if (sigtermSent) {
      return;
    }
    sigtermSent = true;
    sigtermNanos = System.nanoTime();
    CompletableFuture.delayedExecutor(workload.endsAfter().toMillis(), TimeUnit.MILLISECONDS)
        .execute(
            () -> end(ContainerExit.of(0, "", Instant.now()), new WorkloadEnd.How.Itself(since())));
  }

  @Override
  public void kill() {
    end(ContainerExit.of(KILLED, "", Instant.now()), killed());
  }

  private synchronized WorkloadEnd.How killed() {
    return sigtermSent
        ? new WorkloadEnd.How.Killed(since(), workload.grace())
        : new WorkloadEnd.How.KilledUnasked(workload.grace());
  }

  private synchronized Duration since() {
    return Duration.ofNanos(System.nanoTime() - sigtermNanos);
  }

  private void end(ContainerExit with, WorkloadEnd.How how) {
    synchronized (this) {
      if (exit.isDone()) {
        return;
      }
      ended.accept(how);
    }
    exit.complete(with);
  }
}
