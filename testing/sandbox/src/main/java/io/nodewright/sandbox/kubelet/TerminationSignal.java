package io.nodewright.sandbox.kubelet;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Signals that a pod must terminate. The pod's threads wait through this class, so that the signal
/// wakes them.
final class TerminationSignal {
  private final CompletableFuture<TerminationReason> ending = new CompletableFuture<>();
  private final CompletableFuture<Void> gone = new CompletableFuture<>();

  /// Requests termination. Only the first reason is kept.
  void end(TerminationReason why) {
    ending.complete(why);
  }

  /// Requests termination after `time`.
  void endAfter(Duration time, TerminationReason why) {
    Executor later =
        CompletableFuture.delayedExecutor(Math.max(0, time.toMillis()), TimeUnit.MILLISECONDS);
    later.execute(() -> end(why));
  }

  /// Signals that the Pod object is gone, which cancels any remaining grace period.
  void markDeleted() {
    gone.complete(null);
    end(new TerminationReason.Deleted(Duration.ZERO));
  }

  /// Why the pod must terminate; empty if termination has not been requested.
  Optional<TerminationReason> ending() {
    return Optional.ofNullable(ending.getNow(null));
  }

  /// Waits for `result`; empty if termination is requested first.
  <T> Optional<T> await(CompletableFuture<T> result) {
    join(CompletableFuture.anyOf(result, ending));
    return result.isDone() ? Optional.of(result.join()) : Optional.empty();
  }

  /// Sleeps for `time`; returns false early if termination is requested.
  boolean pause(Duration time) {
    return !completesWithin(ending, time);
  }

  /// Waits up to `time` for `result`, or until the pod no longer exists. Returns whether `result`
  /// completed.
  boolean awaitWithin(CompletableFuture<?> result, Duration time) {
    return completesWithin(CompletableFuture.anyOf(result, gone), time) && result.isDone();
  }

  private static boolean completesWithin(CompletableFuture<?> future, Duration time) {
    try {
      future.get(Math.max(0, time.toMillis()), TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  private static void join(CompletableFuture<?> future) {
    try {
      future.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }
}
