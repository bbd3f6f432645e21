package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.cli.cluster.ApiClient;
import io.nodewright.cli.cluster.KubeconfigOverrides;
import io.nodewright.cli.cluster.WatchCache;
import io.nodewright.sandbox.process.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/// The watch cache against a real API server.
@Tag("sandbox")
@ExtendWith(ApiServerFixture.SharedResolver.class)
class WatchCacheTest {

  /// The dashboard opens a pod watch for each draining node, so a large batch needs many.
  @Test
  void keepsMoreWatchesOpenThanTheClientHasRequestSlots(ApiServerFixture cluster) {
    cluster.clean();
    try (ApiClient api = connect(cluster);
        WatchCache cache = new WatchCache(api)) {
      assertEquals(0, matches(cache));
      cluster.node("gpu1", Map.of());
      Await.until("every watch has the node", Duration.ofMinutes(1), () -> matches(cache) == 200);
      cluster.client().nodes().delete();
      Await.until("no watch has the node", Duration.ofMinutes(1), () -> matches(cache) == 0);
    }
  }

  @Test
  void treatsAMissingCrdAsEmpty(ApiServerFixture cluster) {
    try (ApiClient api = connect(cluster);
        WatchCache cache = new WatchCache(api);
        WatchCache.CachedLister read = cache.read()) {
      assertEquals(
          List.of(), read.list("/apis/example.com/v1/widgets", JsonNode.class, Optional::of));
      assertEquals(List.of(), read.failures());
      assertTrue(read.complete());
    }
  }

  private static int matches(WatchCache cache) {
    try (WatchCache.CachedLister read = cache.read()) {
      int count = 0;
      for (int i = 0; i < 200; i++) {
        count +=
            read.list("/api/v1/nodes?labelSelector=!absent" + i, Node.class, Optional::of).size();
        assertEquals(List.of(), read.failures());
      }
      return count;
    }
  }

  private static ApiClient connect(ApiServerFixture cluster) {
    return ApiClient.connect(
        new KubeconfigOverrides(Map.of(), List.of()),
        "watch-test",
        Duration.ofSeconds(25),
        cluster.environment(),
        _ -> {},
        _ -> {});
  }
}
