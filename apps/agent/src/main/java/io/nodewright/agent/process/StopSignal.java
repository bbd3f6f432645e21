package io.nodewright.agent.process;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Records that the agent was asked to stop. The agent checks this between steps and never aborts a
/// running step.
public final class StopSignal {

  private final CountDownLatch raised = new CountDownLatch(1);

  /// Requests a stop. Idempotent.
  public void raise() {
    raised.countDown();
  }

  public boolean raised() {
    return raised.getCount() == 0;
  }

  /// Waits up to the timeout for a stop request, and returns whether there was one.
  public boolean raisedWithin(Duration timeout) {
    try {
      return raised.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      throw new IllegalStateException("the agent's thread was interrupted unexpectedly", e);
    }
  }
}
