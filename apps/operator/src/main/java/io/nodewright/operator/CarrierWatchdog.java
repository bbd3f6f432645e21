package io.nodewright.operator;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Adds carrier threads for as long as no virtual thread can run.
///
/// On JDK 25, a virtual thread keeps its carrier while it initializes a class or waits for one. The
/// operator has only one or two carriers, so a class initializer can wait for ever for a lock whose
/// owner has none.
final class CarrierWatchdog {

  /// The JDK's default for `jdk.virtualThreadScheduler.maxPoolSize`.
  private static final int MAX_CARRIERS = 256;

  private static final Logger LOG = LoggerFactory.getLogger(CarrierWatchdog.class);

  private final VirtualThreadSchedulerMXBean scheduler =
      ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
  private final Duration timeout;

  private CarrierWatchdog(Duration timeout) {
    this.timeout = timeout;
  }

  /// Runs until the returned thread is interrupted.
  static Thread start(Duration timeout) {
    return Thread.ofPlatform().daemon().name("carriers").start(new CarrierWatchdog(timeout)::run);
  }

  private void run() {
    try {
      while (true) {
        if (isStalled()) {
          recover();
        }
        Thread.sleep(timeout);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isStalled() throws InterruptedException {
    return !Thread.startVirtualThread(() -> {}).join(timeout);
  }

  private void recover() throws InterruptedException {
    int usual = scheduler.getParallelism();
    int carriers = usual;
    try {
      do {
        carriers = Math.max(usual, Math.min(4 * carriers, MAX_CARRIERS));
        scheduler.setParallelism(carriers);
      } while (isStalled());
    } finally {
      scheduler.setParallelism(usual);
    }
    // Logged only now, because a stalled thread may have held the logger's lock.
    LOG.atInfo()
        .addKeyValue("threads", carriers)
        .log("all worker threads were busy or blocked; added threads until work resumed");
  }
}
