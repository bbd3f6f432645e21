package io.nodewright.simulation.time;

import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/// Runs blocking code on its own thread, but only while the caller of [#resume] waits, so that
/// execution is deterministic. Switching is fastest when the caller is a virtual thread too.
public final class Coroutine {
  private final Semaphore resumed = new Semaphore(0);
  private final Semaphore suspended = new Semaphore(0);
  private final Thread thread;
  private boolean cancelled;
  private boolean finished;
  private @Nullable Throwable failure;

  /// `body` starts at the first [#resume].
  public Coroutine(Runnable body) {
    thread = Thread.ofVirtual().unstarted(() -> run(body));
  }

  /// Runs the body until it suspends or ends, and returns whether it has ended.
  ///
  /// @throws IllegalStateException if the body throws
  public boolean resume() {
    if (thread.getState() == Thread.State.NEW) {
      thread.start();
    } else {
      resumed.release();
    }
    suspended.acquireUninterruptibly();
    if (failure != null && !cancelled) {
      throw new IllegalStateException("a task failed", failure);
    }
    return finished;
  }

  /// Called by the body: returns control until the next [#resume].
  public void suspend() {
    if (!cancelled) {
      suspended.release();
      resumed.acquireUninterruptibly();
    }
    if (cancelled) {
      throw new Cancelled();
    }
  }

  /// Unwinds a suspended body, which frees its thread.
  public void cancel() {
    cancelled = true;
    if (!finished) {
      resume();
    }
  }

  private void run(Runnable body) {
    try {
      body.run();
    } catch (RuntimeException | Error e) {
      failure = e;
    } finally {
      finished = true;
      suspended.release();
    }
  }

  /// Unwinds a cancelled body. It is an `Error` so that the body's `catch` blocks let it through.
  private static final class Cancelled extends Error {
    Cancelled() {
      super("cancelled", null, false, false);
    }
  }
}
