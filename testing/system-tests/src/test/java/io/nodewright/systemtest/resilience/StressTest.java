package io.nodewright.systemtest.resilience;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.sandbox.ChartRelease;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.TestSandboxes;
import io.nodewright.sandbox.process.Await;
import io.nodewright.systemtest.metrics.MetricsReaderAccount;
import io.nodewright.systemtest.metrics.Scraper;
import io.nodewright.systemtest.rollout.StepCounts;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Puts the chart-installed operator under concurrent load during a rollout: metrics scrapes,
/// health probes, admission requests, edits and node churn.
@Tag("sandbox")
@Tag("slow")
class StressTest {

  private static final int NODES = 10;
  private static final Duration LOAD_DURATION = Duration.ofSeconds(20);
  private static final int SCRAPERS = 4;
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final String ROLLOUT =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: rollout}
      spec:
        nodeSelectors: {matchExpressions: [{key: churn, operator: DoesNotExist}]}
        interruptionBudget: {count: 5}
        packages:
          pkg: {version: 1.0.0, image: nodewright.local/pkg, interrupt: {type: service, services: [cron]}}
      ---
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: edited}
      spec:
        priority: 1000
        nodeSelectors: {matchLabels: {pool: none}}
        packages: {other: {version: 1.0.0, image: nodewright.local/other}}
      """;
  private static final String INVALID =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: invalid}
      spec: {packages: {pkg: {version: 1.0.0, image: nodewright.local/pkg, resources: {cpuLimit: 1}}}}
      """;

  private final TestFolder folder = new TestFolder();
  private final StepCounts steps = new StepCounts(Duration.ZERO);
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Sandbox sandbox;

  StressTest() throws IOException {
    SandboxOptions options = SandboxOptions.in(folder.path()).withHollowNodes(NODES);
    sandbox = TestSandboxes.startForOperator(options.withHollow(steps, options.hollowReporting()));
  }

  @AfterEach
  void close() {
    threads.shutdownNow();
    sandbox.close();
    folder.close();
  }

  @Test
  void aRolloutCompletesUnderConcurrentLoad() throws Exception {
    String token = MetricsReaderAccount.token(sandbox);
    ChartRelease release =
        ChartRelease.install(sandbox, List.of("metrics.addServiceAccountBinding=true"));
    try (OperatorProcess operator = release.startOperator();
        Scraper scraper = new Scraper(operator.metricsAddress())) {
      Await.until("metrics are served", TIMEOUT, () -> scraper.scrape(token).status() == 200);
      sandbox.apply(ROLLOUT);
      Future<?> edits = threads.submit(this::editPriority);
      List<Future<?>> load = new ArrayList<>(List.of(edits));
      for (int i = 0; i < SCRAPERS; i++) {
        load.add(during(edits, Duration.ZERO, () -> assertScrapeReturns(scraper, token)));
      }
      Duration pause = Duration.ofMillis(100);
      load.add(during(edits, pause, () -> assertEquals(200, OperatorChecks.liveness(operator))));
      load.add(during(edits, pause, operator::ready));
      load.add(during(edits, pause, this::assertInvalidIsDenied));
      load.add(during(edits, pause, this::addAndRemoveNode));
      for (Future<?> each : load) {
        each.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      }

      Await.until(
          "the rollout completes", TIMEOUT, () -> OperatorChecks.complete(sandbox, "rollout"));
      assertEquals(Set.of(1), Set.copyOf(steps.all().values()), "runs of each step");
      Await.until(
          "no node is cordoned",
          TIMEOUT,
          () ->
              sandbox
                  .client()
                  .nodes()
                  .withField("spec.unschedulable", "true")
                  .list()
                  .getItems()
                  .isEmpty());
    }
  }

  private Future<?> during(Future<?> work, Duration pause, Runnable request) {
    return threads.submit(
        () -> {
          do {
            request.run();
            Thread.sleep(pause);
          } while (!work.isDone());
          return true;
        });
  }

  private void editPriority() {
    Instant end = Instant.now().plus(LOAD_DURATION);
    for (int i = 1; Instant.now().isBefore(end); i++) {
      sandbox
          .client()
          .resources(NodeWright.class)
          .withName("edited")
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              "{\"spec\":{\"priority\":%d}}".formatted(1000 + i));
    }
  }

  /// Fails if a scrape hangs. Accepts a TokenReview error, which a busy machine can cause.
  private static void assertScrapeReturns(Scraper scraper, String token) {
    Scraper.Response answer = scraper.scrape(token);
    assertTrue(answer.status() == 200 || answer.body().contains("TokenReview"), answer::toString);
  }

  private void assertInvalidIsDenied() {
    KubernetesClientException denial =
        assertThrows(
            KubernetesClientException.class, () -> sandbox.client().resource(INVALID).create());
    assertEquals(403, denial.getCode(), denial::toString);
  }

  private void addAndRemoveNode() {
    sandbox.apply("apiVersion: v1\nkind: Node\nmetadata: {name: churn, labels: {churn: a}}");
    sandbox.client().nodes().withName("churn").delete();
  }
}
