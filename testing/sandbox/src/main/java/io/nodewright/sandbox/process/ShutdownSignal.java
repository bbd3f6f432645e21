package io.nodewright.sandbox.process;

import java.util.concurrent.CompletableFuture;

/// On SIGINT or SIGTERM, delays the JVM's exit until [#close], so that cleanup can finish.
public final class ShutdownSignal implements AutoCloseable {
  private final CompletableFuture<Boolean> received = new CompletableFuture<>();
  private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

  public ShutdownSignal() {
    Runtime.getRuntime().addShutdownHook(new Thread(this::holdExit, "sandbox-shutdown"));
  }

  public boolean received() {
    return received.isDone();
  }

  /// Blocks until the signal arrives.
  public void await() {
    received.join();
  }

  @Override
  public void close() {
    closed.complete(true);
  }

  private void holdExit() {
    received.complete(true);
    closed.join();
  }
}
