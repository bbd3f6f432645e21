package io.nodewright.sandbox.kubelet;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Writes one pod's latest status asynchronously, one request at a time. Containers keep running
/// during an API server outage, and their status is written afterwards.
final class PodStatusWriter {
  private static final Duration PAUSE = Duration.ofMillis(500);

  private final Pod pod;
  private final PodApi api;
  private final Executor executor;
  private @Nullable PodStatus newest;
  private boolean scheduled;
  private boolean writing;
  private boolean closed;
  private CompletableFuture<Void> idle = CompletableFuture.completedFuture(null);

  /// @param executor runs the requests, each of which blocks
  PodStatusWriter(Pod pod, PodApi api, Executor executor) {
    this.pod = pod;
    this.api = api;
    this.executor = executor;
  }

  /// Writes `status` within `delay`, unless a newer one replaces it.
  synchronized void report(PodStatus status, Duration delay) {
    if (closed) {
      return;
    }
    newest = status;
    if (delay.isZero()) {
      flush();
    } else if (!scheduled) {
      scheduled = true;
      CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS)
          .execute(this::flush);
    }
  }

  private synchronized void flush() {
    scheduled = false;
    if (!writing && newest != null) {
      writing = true;
      idle = new CompletableFuture<>();
      executor.execute(this::write);
    }
  }

  /// Completes when the writes in progress have finished, or the pod no longer exists.
  synchronized CompletableFuture<Void> flushed() {
    return idle;
  }

  /// Discards the pending status and ignores later ones.
  synchronized void close() {
    closed = true;
    newest = null;
  }

  private void write() {
    for (PodStatus status = take(); status != null; status = take()) {
      switch (api.writeStatus(pod, status)) {
        case DONE -> {}
        case GONE -> close();
        case TRY_AGAIN -> {
          keep(status);
          CompletableFuture.delayedExecutor(PAUSE.toMillis(), TimeUnit.MILLISECONDS, executor)
              .execute(this::write);
          return;
        }
      }
    }
  }

  private synchronized @Nullable PodStatus take() {
    PodStatus status = newest;
    newest = null;
    if (status == null) {
      writing = false;
      idle.complete(null);
    }
    return status;
  }

  private synchronized void keep(PodStatus status) {
    if (newest == null && !closed) {
      newest = status;
    }
  }
}
