package io.nodewright.simulation.run;

import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// Prints progress every ten seconds during a long run. Thread-safe.
final class ProgressPrinter implements AutoCloseable {

  private static final Duration EVERY = Duration.ofSeconds(10);

  private final Consumer<String> lines;
  private final long all;
  private final long begun = System.nanoTime();
  private final AtomicLong finished = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();
  private final Thread printer;

  ProgressPrinter(Consumer<String> lines, long all) {
    this.lines = lines;
    this.all = all;
    this.printer = Thread.ofPlatform().daemon().name("progress").start(this::printPeriodically);
  }

  void finished(boolean passed) {
    finished.incrementAndGet();
    if (!passed) {
      failed.incrementAndGet();
    }
  }

  @Override
  public void close() {
    printer.interrupt();
  }

  private void printPeriodically() {
    try {
      while (true) {
        Thread.sleep(EVERY);
        double seconds = (System.nanoTime() - begun) / 1e9;
        lines.accept(
            String.format(
                Locale.ROOT,
                "%d of %d seeds, %d violations, %.1f rollouts/s",
                finished.get(),
                all,
                failed.get(),
                finished.get() / seconds));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // stopped by close()
    }
  }
}
