package io.nodewright.operator;

import io.nodewright.controller.port.Scheduler;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.time.Duration;

/// Keeps resident memory close to the live heap's size. Left alone, the serial collector fills its
/// old generation before collecting it, and the pod would exceed its memory request.
final class HeapTrimmer {

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /// The minimum growth of the old generation that is worth a full collection.
  private static final long MIN_GROWTH_BYTES = 16L << 20;

  private HeapTrimmer() {}

  static void start(Scheduler scheduler) {
    scheduler.after(
        INTERVAL,
        () -> {
          trim();
          start(scheduler);
        });
  }

  /// Runs a full GC if the old generation grew by half since the last one. Serial collector only.
  static void trim() {
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      if (pool.getName().equals("Tenured Gen")) {
        long live = pool.getCollectionUsage().getUsed();
        if (pool.getUsage().getUsed() > live + Math.max(MIN_GROWTH_BYTES, live / 2)) {
          System.gc();
        }
      }
    }
  }
}
