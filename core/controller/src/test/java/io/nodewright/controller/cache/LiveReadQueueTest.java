package io.nodewright.controller.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.controller.TestSchedulers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Scheduling, retries and the concurrency limit of reads that bypass the cache.
class LiveReadQueueTest {

  private final Deque<Runnable> later = new ArrayDeque<>();
  private final List<String> log = new ArrayList<>();
  private final LiveReadQueue liveReads =
      new LiveReadQueue(
          TestSchedulers.manual(
              (delay, task) -> {
                log.add("in " + delay);
                later.add(task);
              },
              () -> 0),
          () -> log.add("found"));

  @Test
  void aReadDoesNotRunOnTheSubmittingThread() {
    liveReads.submit(() -> log.add("asked"));

    assertEquals(List.of("in PT0S"), log);
    later.remove().run();
    assertEquals(List.of("in PT0S", "asked", "found"), log);
  }

  @Test
  void aFailedReadIsRetried() {
    Deque<Runnable> answers = new ArrayDeque<>();
    answers.add(
        () -> {
          throw new KubernetesClientException("away", 503, null);
        });
    answers.add(() -> log.add("asked"));
    liveReads.submit(() -> answers.remove().run());

    later.remove().run();
    assertEquals(List.of("in PT0S", "in PT1S"), log);
    later.remove().run();

    assertEquals(List.of("in PT0S", "in PT1S", "asked", "found"), log);
  }

  @Test
  void theNinthReadWaitsForOneOfEightToFinish() {
    for (int i = 0; i < 8; i++) {
      liveReads.submit(
          () -> later.remove().run()); // the next read starts while this one is in flight
    }
    liveReads.submit(() -> log.add("ninth"));
    later.remove().run();
    assertFalse(log.contains("ninth"));
    later.remove().run();
    assertTrue(log.contains("ninth"));
  }
}
