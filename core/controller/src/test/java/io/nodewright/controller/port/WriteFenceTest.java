package io.nodewright.controller.port;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/// No write may start after the leader lease's renew deadline has passed.
class WriteFenceTest {

  private static final long SECOND = 1_000_000_000;

  // Starts near `Long.MAX_VALUE`, because `System.nanoTime` may overflow.
  private final AtomicLong clock = new AtomicLong(Long.MAX_VALUE - 5 * SECOND);
  private final WriteFence fence = WriteFence.closed(clock::get, Duration.ofSeconds(10));

  @Test
  void isClosedBeforeTheFirstRenewal() {
    assertEquals(false, fence.isOpen());
  }

  @Test
  void closesTenSecondsAfterTheRenewalWasRequested() {
    long asked = clock.get();
    clock.addAndGet(3 * SECOND); // a slow response

    assertEquals(true, fence.renewed(asked));
    clock.addAndGet(7 * SECOND - 1);
    assertEquals(true, fence.isOpen());
    clock.addAndGet(1);
    assertEquals(false, fence.isOpen());
  }

  @Test
  void onlyTheRenewalThatOpensItReturnsTrue() {
    assertEquals(true, fence.renewed(clock.get()));
    clock.addAndGet(2 * SECOND);
    assertEquals(false, fence.renewed(clock.get()));
  }

  @Test
  void theTermIncreasesEachTimeItOpens() {
    fence.renewed(clock.get());
    fence.renewed(clock.get());
    assertEquals(1, fence.term());
    clock.addAndGet(11 * SECOND); // another replica may have been the leader in between
    fence.renewed(clock.get());
    assertEquals(2, fence.term());
  }

  @Test
  void staysClosedIfTheResponseIsTooLate() {
    long asked = clock.get();
    clock.addAndGet(11 * SECOND);

    assertEquals(false, fence.renewed(asked));
    assertEquals(false, fence.isOpen());
  }

  @Test
  void closesImmediatelyWhenTheLeaseIsReleased() {
    fence.renewed(clock.get());
    fence.close();

    assertEquals(false, fence.isOpen());
  }

  @Test
  void isAlwaysOpenWithoutElection() {
    assertEquals(true, WriteFence.open().isOpen());
  }
}
