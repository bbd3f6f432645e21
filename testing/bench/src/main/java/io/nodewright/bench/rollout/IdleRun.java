package io.nodewright.bench.rollout;

import io.nodewright.sandbox.OperatorProcess;
import java.io.IOException;
import java.time.Duration;

/// Measures the operator after a rollout, when its only work is periodic package rechecks. Then
/// restarts it, and counts the rechecks that follow.
record IdleRun(BenchCluster cluster, OperatorProcess operator, Runnable scrape) {
  /// The wait before measuring, so that the rollout's last events and status have been written.
  private static final Duration SETTLE = Duration.ofSeconds(30);

  private static final Duration IDLE = Duration.ofMinutes(6);
  private static final Duration AFTER_RESTART = Duration.ofMinutes(1);

  void measure(ResultTable.Column results) throws IOException, InterruptedException {
    System.err.printf("measuring the idle operator for %d minutes%n", IDLE.toMinutes());
    Thread.sleep(SETTLE);
    double cpu = BenchCluster.cpuSeconds(operator.pid());
    int pods = cluster.podsStarted();
    for (long i = IDLE.dividedBy(OperatorRun.SCRAPE_INTERVAL); i > 0; i--) {
      Thread.startVirtualThread(scrape);
      Thread.sleep(OperatorRun.SCRAPE_INTERVAL);
    }
    results.put(
        "idle CPU, operator (% of a core)",
        100 * (BenchCluster.cpuSeconds(operator.pid()) - cpu) / IDLE.toSeconds());
    results.put("rechecks while idle", cluster.podsStarted() - pods);

    pods = cluster.podsStarted();
    operator.kill();
    operator.restart();
    Thread.sleep(AFTER_RESTART);
    if (!operator.ready()) {
      throw new IOException("the operator is not ready after its restart");
    }
    results.put("rechecks in the minute after a restart", cluster.podsStarted() - pods);
  }
}
