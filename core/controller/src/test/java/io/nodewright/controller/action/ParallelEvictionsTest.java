package io.nodewright.controller.action;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.nodewright.controller.TestSchedulers;
import io.nodewright.controller.port.Scheduler;
import io.nodewright.controller.port.SystemScheduler;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.drain.PodRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ParallelEvictionsTest {
  private static final ActionSequence.Result DONE = new ActionSequence.Result.Completed(true);

  private final AtomicLong clock = new AtomicLong();
  private final List<Action> evictions =
      IntStream.range(0, 20)
          .<Action>mapToObj(
              i ->
                  new Action.EvictPod(
                      new PodRef("work", "p" + i, "u" + i),
                      TestActions.aNode("n1"),
                      TestActions.aNodeWright(),
                      Duration.ZERO))
          .toList();

  private ActionSequence.Result run(Scheduler scheduler, ParallelEvictions.Sender sender)
      throws InterruptedException {
    return new ParallelEvictions(
            scheduler,
            RequestLimiter.forEvictions(new SystemScheduler()),
            new Priority(Priority.Level.NEW, 0),
            sender)
        .run(evictions);
  }

  @Test
  void aSlowEvictionDoesNotDelayTheOthers() throws InterruptedException {
    CountDownLatch others = new CountDownLatch(evictions.size() - 1);

    run(
        TestSchedulers.manual((_, task) -> Thread.startVirtualThread(task), clock::get),
        eviction -> {
          if (eviction.equals(evictions.getFirst())) {
            if (!others.await(1, TimeUnit.MINUTES)) {
              throw new IllegalStateException("the others waited");
            }
          } else {
            others.countDown();
          }
          return DONE;
        });

    assertEquals(0, others.getCount());
  }

  @Test
  void noEvictionStartsAfterTwoSeconds() throws InterruptedException {
    List<Action> sent = new ArrayList<>();

    run(
        TestSchedulers.manual((_, task) -> task.run(), clock::get),
        eviction -> {
          sent.add(eviction);
          clock.addAndGet(Duration.ofMillis(700).toNanos());
          return DONE;
        });

    assertEquals(evictions.subList(0, 3), sent);
  }

  @Test
  void anInternalErrorReachesTheCaller() {
    assertThrows(
        IllegalStateException.class,
        () ->
            run(
                TestSchedulers.inline(),
                _ -> {
                  throw new IllegalStateException("a bug");
                }));
  }
}
