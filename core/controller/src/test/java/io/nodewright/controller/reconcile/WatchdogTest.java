package io.nodewright.controller.reconcile;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WatchdogTest {

  private static final Duration RESYNC = Duration.ofMinutes(30);
  private static final Set<String> BOTH = Set.of("a", "b");

  private final AtomicLong clock = new AtomicLong();
  private final Watchdog watchdog = new Watchdog(clock::get, Duration.ofMinutes(10), RESYNC);

  @Test
  void detectsOnlyAReconcileThatHangs() {
    watchdog.reconcileStarted("a");
    pass(Duration.ofMinutes(10));
    assertTrue(watchdog.healthy(Set.of(), true));
    clock.addAndGet(1);
    assertFalse(watchdog.healthy(Set.of(), true));
    watchdog.reconcileEnded();
    pass(Duration.ofHours(1));
    assertTrue(watchdog.healthy(Set.of(), true));
  }

  @Test
  void newWorkDoesNotHideOlderWorkThatNeverStarted() {
    watchdog.workQueued();
    pass(Duration.ofMinutes(11));
    watchdog.workQueued();
    assertFalse(watchdog.healthy(Set.of(), true));
    watchdog.queueAdvanced();
    assertTrue(watchdog.healthy(Set.of(), true));
  }

  @Test
  void aNodeWrightMayGoWithoutAReconcileForTwoIntervals() {
    assertTrue(watchdog.healthy(BOTH, true));
    pass(RESYNC.multipliedBy(2));
    reconcile("a");
    assertTrue(watchdog.healthy(BOTH, true));

    clock.addAndGet(1);
    assertFalse(watchdog.healthy(BOTH, true));

    reconcile("b");
    assertTrue(watchdog.healthy(BOTH, true));
  }

  @Test
  void timeAsAStandbyDoesNotCount() {
    reconcile("a");
    assertTrue(watchdog.healthy(BOTH, false));
    pass(Duration.ofDays(1));

    assertTrue(watchdog.healthy(BOTH, false));
    assertTrue(watchdog.healthy(BOTH, true));
  }

  @Test
  void aLostNodeWrightOutlastsTheLeadershipButNotItsDeletion() {
    assertTrue(watchdog.healthy(BOTH, true));
    pass(RESYNC.multipliedBy(3));
    assertFalse(watchdog.healthy(BOTH, true));

    assertFalse(watchdog.healthy(BOTH, false));
    assertTrue(watchdog.healthy(Set.of(), false));
  }

  private void reconcile(String nodeWright) {
    watchdog.reconcileStarted(nodeWright);
    watchdog.reconcileEnded();
  }

  private void pass(Duration time) {
    clock.addAndGet(time.toNanos());
  }
}
