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
class LiveReadsTest {

  private final Deque<Runnable> later = new ArrayDeque<>();
  private final List<String> told = new ArrayList<>();
  private final LiveReads liveReads =
      new LiveReads(
          TestSchedulers.manual(
              (delay, task) -> {
                told.add("in " + delay);
                later.add(task);
              },
              () -> 0),
          () -> told.add("found"));

  @Test
  void nothingIsAskedInTheThreadThatDoubts() {
    liveReads.submit(() -> told.add("asked"));

    assertEquals(List.of("in PT0S"), told);
    later.remove().run();
    assertEquals(List.of("in PT0S", "asked", "found"), told);
  }

  @Test
  void withoutAnAnswerItIsAskedAgain() {
    Deque<Runnable> answers = new ArrayDeque<>();
    answers.add(
        () -> {
          throw new KubernetesClientException("away", 503, null);
        });
    answers.add(() -> told.add("asked"));
    liveReads.submit(() -> answers.remove().run());

    later.remove().run();
    assertEquals(List.of("in PT0S", "in PT1S"), told);
    later.remove().run();

    assertEquals(List.of("in PT0S", "in PT1S", "asked", "found"), told);
  }

  @Test
  void theNinthReadWaitsForOneOfEightToFinish() {
    for (int i = 0; i < 8; i++) {
      liveReads.submit(
          () -> later.remove().run()); // the next read starts while this one is in flight
    }
    liveReads.submit(() -> told.add("ninth"));
    later.remove().run();
    assertFalse(told.contains("ninth"));
    later.remove().run();
    assertTrue(told.contains("ninth"));
  }
}
