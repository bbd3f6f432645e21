package io.nodewright.operator.connection;

import java.io.IOException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Aborts requests once a condition no longer holds. Aborting closes the connection, which makes
/// the API server drop a write that is still waiting for admission.
record InFlightRequestAborter(BooleanSupplier allowed) {

  private static final Executor NEXT_CHECK =
      CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, Thread::startVirtualThread);

  /// @param request starts a request; cancelling its future must abort it
  <T> CompletableFuture<T> send(Supplier<CompletableFuture<T>> request) {
    if (!allowed.getAsBoolean()) {
      return CompletableFuture.failedFuture(new IOException("request aborted before it was sent"));
    }
    CompletableFuture<T> response = request.get();
    check(response);
    return response.exceptionallyCompose(e -> CompletableFuture.failedFuture(asIoFailure(e)));
  }

  private void check(CompletableFuture<?> response) {
    if (response.isDone()) {
      return;
    }
    if (allowed.getAsBoolean()) {
      NEXT_CHECK.execute(() -> check(response));
    } else {
      response.cancel(true);
    }
  }

  /// Reports an abort as an I/O error, so callers treat the write's outcome as unknown.
  private static Throwable asIoFailure(Throwable e) {
    boolean aborted =
        e instanceof CancellationException || e.getCause() instanceof CancellationException;
    return aborted ? new IOException("request aborted", e) : e;
  }
}
