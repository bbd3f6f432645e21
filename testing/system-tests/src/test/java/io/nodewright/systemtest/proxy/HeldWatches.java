package io.nodewright.systemtest.proxy;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/// The resources whose watch events the proxy holds back, for orders that chance rarely produces.
final class HeldWatches {
  private final Map<String, CountDownLatch> releases = new ConcurrentHashMap<>();

  /// Closing a hold delivers its events in order.
  interface Hold extends AutoCloseable {
    @Override
    void close();
  }

  Hold hold(String resource) {
    CountDownLatch release = new CountDownLatch(1);
    releases.put(resource, release);
    return release::countDown;
  }

  /// Blocks while `resource` is held.
  void awaitRelease(String resource) throws InterruptedException {
    CountDownLatch release = releases.get(resource);
    if (release != null) {
      release.await();
    }
  }
}
