package io.nodewright.simulation.time;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EventQueueTest {

  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private final EventQueue queue = new EventQueue(START);
  private final List<String> ran = new ArrayList<>();

  @Test
  void eventsRunByTimeAndThenInSchedulingOrder() {
    put(2, "late");
    put(1, "first");
    put(1, "second");
    all();
    assertEquals(List.of("first", "second", "late"), ran);
    assertEquals(START.plusSeconds(2), queue.now());
  }

  @Test
  void anEventScheduledForNowRunsAfterThoseAlreadyDue() {
    queue.after(Duration.ofSeconds(1), "a", () -> queue.soon("c", () -> ran.add("c")));
    put(1, "b");
    all();
    assertEquals(List.of("b", "c"), ran);
  }

  @Test
  void aCanceledEventIsSkippedAndDoesNotAdvanceTheTime() {
    EventQueue.Entry canceled = put(5, "canceled");
    put(1, "kept");
    canceled.cancel();
    all();
    assertEquals(List.of("kept"), ran);
    assertEquals(START.plusSeconds(1), queue.now());
    assertEquals(Optional.empty(), queue.next());
  }

  @Test
  void aTimeThatIsPastCountsAsNow() {
    put(1, "x");
    all();
    queue.at(START, "past", () -> ran.add("past"));
    all();
    assertEquals(START.plusSeconds(1), queue.now());
    assertEquals(List.of("x", "past"), ran);
  }

  @Test
  void anEventThatThrowsIsNamedWithItsTime() {
    queue.soon(
        "bad thing",
        () -> {
          throw new IllegalArgumentException("no");
        });
    IllegalStateException thrown = assertThrows(IllegalStateException.class, queue::step);
    assertTrue(String.valueOf(thrown.getMessage()).contains("bad thing at 2026-01-01T00:00:00Z"));
  }

  @Test
  void anEmptyQueueDoesNothing() {
    assertFalse(queue.step());
    assertEquals(START, queue.now());
  }

  private EventQueue.Entry put(int seconds, String what) {
    return queue.after(Duration.ofSeconds(seconds), what, () -> ran.add(what));
  }

  private void all() {
    while (queue.step()) {
      // run until the queue is empty
    }
  }
}
