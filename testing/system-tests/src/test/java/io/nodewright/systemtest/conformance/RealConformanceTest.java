package io.nodewright.systemtest.conformance;

import io.nodewright.simulation.conformance.ConformanceCase;
import io.nodewright.simulation.conformance.ConformanceSuite;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/// Runs the simulator's conformance suite against a real API server and controllers, to confirm
/// that it describes Kubernetes correctly. The cases run concurrently, because they mostly wait.
@Tag("sandbox")
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RealConformanceTest {

  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final RealCluster cluster;

  RealConformanceTest() throws IOException {
    cluster = new RealCluster(ConformanceSuite.cases().size());
  }

  @AfterAll
  void stop() {
    threads.shutdownNow();
    cluster.close();
  }

  @TestFactory
  List<DynamicTest> conformanceCases() {
    List<DynamicTest> tests = new ArrayList<>();
    for (ConformanceCase row : ConformanceSuite.cases()) {
      RealClusterFixture fixture = new RealClusterFixture(cluster, tests.size());
      Future<?> run = threads.submit(() -> row.proof().accept(fixture));
      tests.add(DynamicTest.dynamicTest(row.text(), () -> outcome(row, run)));
    }
    return tests;
  }

  private static void outcome(ConformanceCase row, Future<?> run) throws InterruptedException {
    try {
      run.get();
    } catch (ExecutionException e) {
      // Name the case in the message, since all cases share one test method in Maven's summary.
      throw new AssertionError(row.text() + ": " + e.getCause(), e.getCause());
    }
  }
}
