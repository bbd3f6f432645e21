package io.nodewright.operator.adapter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.controller.port.KubeApi.Watch;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class WatchStartLimitTest {

  private final BlockingQueue<String> log = new LinkedBlockingQueue<>();
  private final CompletableFuture<Void> listed = new CompletableFuture<>();

  @Test
  void aWatchWaitsUntilAnotherHasSynced() throws InterruptedException {
    WatchStartLimit limit = new WatchStartLimit(1, Duration.ofHours(1));
    Watch first = start(limit, "a");
    start(limit, "b");
    assertEquals("start a", log.take());
    assertTrue(log.isEmpty());

    listed.complete(null);
    assertTrue(first.synced().isDone());
    assertEquals("start b", log.take());
  }

  @Test
  void aStoppedWatchFreesItsSlotOrNeverStarts() throws InterruptedException {
    WatchStartLimit limit = new WatchStartLimit(1, Duration.ofHours(1));
    Watch first = start(limit, "a");
    start(limit, "b").stop().run();
    first.stop().run();
    start(limit, "c");
    assertEquals(
        List.of("start a", "stop a", "start c"), List.of(log.take(), log.take(), log.take()));
  }

  @Test
  void aWatchThatCannotSyncDoesNotHoldUpOthers() throws InterruptedException {
    WatchStartLimit limit = new WatchStartLimit(1, Duration.ofMillis(10));
    Watch forbidden = start(limit, "a");
    start(limit, "b");
    assertEquals(List.of("start a", "start b"), List.of(log.take(), log.take()));
    assertFalse(forbidden.synced().isDone());
  }

  private Watch start(WatchStartLimit limit, String name) {
    return limit.start(
        () -> {
          log.add("start " + name);
          return new Watch(listed, () -> log.add("stop " + name));
        });
  }
}
