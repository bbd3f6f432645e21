package io.nodewright.controller.reconcile;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.controller.ManualTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequeueTimersTest {
  private final ManualTime time = new ManualTime();
  private final List<String> fired = new ArrayList<>();
  private final RequeueTimers timers =
      new RequeueTimers(
          time.scheduler(), name -> fired.add(name + " at " + time.elapsed().toSeconds()));

  @Test
  void eachNodeWrightIsEnqueuedOnceAtTheTimeThatWasSetLast() {
    timers.set("later", ofSeconds(2));
    timers.set("later", ofSeconds(30));
    timers.set("sooner", ofMinutes(10));
    timers.set("sooner", ofSeconds(5));
    timers.set("once", ofSeconds(40));

    time.advance(ofMinutes(20));

    assertEquals(List.of("sooner at 5", "later at 30", "once at 40"), fired);
  }

  @Test
  void frequentReconcilesLeaveFewTasks() {
    for (int i = 0; i < 100; i++) {
      timers.set("a", ofSeconds(2));
      timers.set("a", ofMinutes(10));
      time.advance(ofSeconds(3));
    }

    assertEquals(1, time.scheduledTasks());
  }
}
