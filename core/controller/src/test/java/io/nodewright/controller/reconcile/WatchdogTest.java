package io.nodewright.controller.reconcile;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WatchdogTest {

  private final AtomicLong clock = new AtomicLong();
  private final Watchdog watchdog = new Watchdog(clock::get, Duration.ofMinutes(10));

  @Test
  void detectsOnlyAReconcileThatHangs() {
    watchdog.reconcileStarted();
    clock.addAndGet(Duration.ofMinutes(10).toNanos());
    assertEquals(true, watchdog.healthy());
    clock.addAndGet(1);
    assertEquals(false, watchdog.healthy());
    watchdog.reconcileEnded();
    clock.addAndGet(Duration.ofHours(1).toNanos());
    assertEquals(true, watchdog.healthy());
  }

  @Test
  void newWorkDoesNotHideOlderWorkThatNeverStarted() {
    watchdog.workQueued();
    clock.addAndGet(Duration.ofMinutes(11).toNanos());
    watchdog.workQueued();
    assertEquals(false, watchdog.healthy());
    watchdog.queueAdvanced();
    assertEquals(true, watchdog.healthy());
  }
}
