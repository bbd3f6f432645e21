package io.nodewright.systemtest.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.TestSandboxes;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Scrapes a real operator process, with tokens that a real API server authenticates and
/// authorizes.
@Tag("sandbox")
class OperatorMetricsTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /// promtool's warning about gauges named `*_count`. Those names come from NVIDIA NodeWright.
  private static final Pattern SUFFIX =
      Pattern.compile(
          "(nodewright|skyhook)_\\w+_count non-histogram and non-summary metrics should not have"
              + " \"_count\" suffix");

  private static final String IDLE =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: idle}
      spec: {nodeSelectors: {matchLabels: {no: node}}}
      """;

  private final TestFolder folder = new TestFolder();
  private final Sandbox sandbox = TestSandboxes.startForOperator(SandboxOptions.in(folder.path()));

  OperatorMetricsTest() throws IOException {}

  @AfterEach
  void close() {
    sandbox.close();
    folder.close();
  }

  @Test
  @DisplayName("scraping requires the reader role, and a NodeWright's series come and go with it")
  void scraped() throws Exception {
    String token = MetricsReaderAccount.token(sandbox);
    String address = OperatorProcess.freeAddress();
    try (OperatorProcess operator = operator(address);
        Scraper scraper = new Scraper(address)) {
      until("the operator is ready", operator::ready);
      until("metrics are served", () -> scraper.scrape("").status() != 0);
      assertEquals(401, scraper.scrape("").status());
      assertEquals(401, scraper.scrape("nobody's").status());
      assertEquals(403, scraper.scrape(token).status());

      sandbox.apply(MetricsReaderAccount.ROLE);
      until("the cached denial expires", () -> scraper.scrape(token).status() == 200);
      until(
          "it leads",
          () ->
              scraper
                  .scrape(token)
                  .hasSeries("leader_election_master_status{name=\"3c22c1ae.nvidia.com\"} 1"));
      assertTrue(scraper.scrape(token).hasSeries("jvm_"));
      assertTrue(scraper.scrape(token).hasSeries("rest_client_requests_total{"));
      assertFalse(scraper.scrape(token).hasSeries("nodewright_"));

      sandbox.apply(IDLE);
      until(
          "the NodeWright has its series",
          () -> scraper.scrape(token).hasSeries("nodewright_status{nodewright_name=\"idle\""));
      assertTrue(scraper.scrape(token).hasSeries("skyhook_status{skyhook_name=\"idle\""));
      assertTrue(scraper.scrape(token).hasSeries("operator_pass_duration_seconds_count"));
      assertTrue(scraper.scrape(token).hasSeries("workqueue_depth{name=\"passes\"}"));
      assertPromtoolAccepts(scraper.scrape(token).body());

      sandbox
          .client()
          .genericKubernetesResources("nodewright.nvidia.com/v1alpha1", "NodeWright")
          .withName("idle")
          .delete();
      until("its series are gone", () -> gone(scraper.scrape(token)));
    }
  }

  private static void assertPromtoolAccepts(String scrape) throws Exception {
    Promtool.Result result = new Promtool().checkMetrics(scrape);

    assertEquals(
        List.of(),
        result
            .output()
            .lines()
            .filter(line -> !line.isBlank() && !SUFFIX.matcher(line).matches())
            .toList(),
        result::output);
  }

  private OperatorProcess operator(String address) throws IOException {
    return OperatorProcess.start(
        sandbox, "nodewright.local/agent:0.21.0", Map.of("METRICS_PORT", address));
  }

  private static boolean gone(Scraper.Response answer) {
    return answer.status() == 200
        && !answer.hasSeries("nodewright_")
        && !answer.hasSeries("skyhook_");
  }

  private static void until(String what, BooleanSupplier holds) {
    Await.until(what, TIMEOUT, holds);
  }
}
