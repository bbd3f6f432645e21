package io.nodewright.simulation.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.nodewright.simulation.random.SeededRandom;
import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SimulatedSchedulerTest {
  private final EventQueue queue = new EventQueue(Instant.EPOCH);
  private final SimulatedScheduler scheduler =
      new SimulatedScheduler(queue, new SeededRandom(1), Duration.ZERO);
  private final List<String> log = new ArrayList<>();

  @Test
  void tasksInterleaveInVirtualTime() {
    CompletableFuture<Boolean> signal = new CompletableFuture<>();
    scheduler.spawn(
        () -> {
          scheduler.await(signal);
          log("signalled");
        });
    scheduler.spawn(() -> sleep(9));
    scheduler.after(Duration.ofSeconds(4), () -> signal.complete(true));
    assertEquals(List.of("4 signalled", "9 woke", "9 unwound"), run());
  }

  @Test
  void aFrozenProcessResumesLate() {
    scheduler.spawn(() -> sleep(2));
    queue.after(Duration.ofSeconds(1), "freeze", () -> scheduler.freeze(Instant.ofEpochSecond(7)));
    assertEquals(List.of("7 woke", "7 unwound"), run());
  }

  @Test
  void aKilledProcessNeverResumes() {
    scheduler.spawn(() -> sleep(2));
    queue.after(Duration.ofSeconds(1), "kill", scheduler::kill);
    assertEquals(List.of("1 unwound"), run());
  }

  @Test
  void anExceptionInATaskFailsTheRun() {
    scheduler.spawn(() -> log.remove(0));
    assertThrows(IllegalStateException.class, this::run);
  }

  private void sleep(int seconds) {
    try {
      scheduler.sleep(Duration.ofSeconds(seconds));
      log("woke");
    } finally {
      log("unwound");
    }
  }

  private void log(String what) {
    log.add(scheduler.instant().getEpochSecond() + " " + what);
  }

  private List<String> run() {
    while (queue.next().isPresent()) {
      queue.step();
    }
    return log;
  }
}
