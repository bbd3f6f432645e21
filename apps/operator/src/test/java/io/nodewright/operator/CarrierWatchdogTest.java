package io.nodewright.operator;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
class CarrierWatchdogTest {
  private static final Semaphore LOCK = new Semaphore(0);

  private static final class Blocked {
    static {
      LOCK.acquireUninterruptibly();
    }

    static void initialize() {}
  }

  @Test
  void endsADeadlockInAClassInitializer() throws InterruptedException {
    int carriers = Runtime.getRuntime().availableProcessors();
    CountDownLatch pinned = new CountDownLatch(carriers);
    for (int i = 0; i < carriers; i++) {
      Thread.startVirtualThread(
          () -> {
            pinned.countDown();
            Blocked.initialize();
          });
    }
    try {
      pinned.await();
      Thread owner = Thread.startVirtualThread(LOCK::release);
      boolean ranUnaided = owner.join(Duration.ofMillis(200));

      Thread watchdog = CarrierWatchdog.start(Duration.ofMillis(50));
      boolean ran = owner.join(Duration.ofSeconds(30));
      watchdog.interrupt();
      watchdog.join();

      assertFalse(ranUnaided && Runtime.version().feature() == 25, "there was no deadlock");
      assertTrue(ran);
    } finally {
      LOCK.release();
    }
  }
}
