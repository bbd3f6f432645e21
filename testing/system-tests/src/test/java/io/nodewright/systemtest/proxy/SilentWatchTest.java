package io.nodewright.systemtest.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.status.Status;
import io.nodewright.sandbox.TestOperators;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A Job watch that stays open, and can be reopened, but never delivers an event.
@Tag("slow")
@Tag("sandbox")
class SilentWatchTest {

  /// Each stage waits a minute for its correction. The resync, after ten, must not be needed.
  private static final Duration TIMEOUT = Duration.ofMinutes(8);

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void theOperatorCorrectsItsCacheAndCompletesTheRollout() throws Exception {
    try (ProxiedCluster cluster = new ProxiedCluster(1);
        var _ = cluster.proxy().holdWatches("jobs")) {
      TestOperators.allowCacheCorrections(cluster.operator());
      cluster.apply(
          """
          apiVersion: nodewright.nvidia.com/v1alpha1
          kind: NodeWright
          metadata: {name: unwatched}
          spec: {packages: {motd: {version: 1.0.0, image: nodewright.local/motd}}}
          """);

      var nodeWright = cluster.client().resources(NodeWright.class).withName("unwatched");
      cluster.until(
          "the rollout is complete",
          TIMEOUT,
          () -> NodeWrightViews.of(nodeWright.require()).status().status() == Status.COMPLETE);

      assertEquals(Set.of(1), Set.copyOf(cluster.steps().all().values()), "runs of each step");
      List<String> warnings = TestOperators.cacheCorrections(cluster.operator());
      assertTrue(warnings.stream().anyMatch(SilentWatchTest::namesTheJob), warnings::toString);
      cluster.untilMetrics(
          "the correction is counted", lines -> lines.stream().anyMatch(SilentWatchTest::counted));
    }
  }

  private static boolean namesTheJob(String line) {
    JsonNode warning = JsonMapper.shared().readTree(line);
    return warning.path("level").asString("").startsWith("warn")
        && warning.path("kind").asString("").equals("Job")
        && warning.path("object").asString("").contains("unwatched-");
  }

  private static boolean counted(String line) {
    String series = "operator_cache_corrections_total{kind=\"Job\"} ";
    return line.startsWith(series) && Double.parseDouble(line.substring(series.length())) > 0;
  }
}
