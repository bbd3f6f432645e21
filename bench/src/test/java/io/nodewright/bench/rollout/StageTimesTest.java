package io.nodewright.bench.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class StageTimesTest {

  private static final long SECOND = 1_000_000_000;

  @Test
  void waitsAreMeasuredBetweenPodsAndStalenessFromTheLastPod() {
    StageTimes times = new StageTimes(2);
    times.started("n1", "apply", 0, Duration.ofSeconds(1));
    times.started("n1", "apply", SECOND, Duration.ofSeconds(1));
    assertEquals(0, times.staleness(0, 4 * SECOND));

    times.started("n1", "config", 5 * SECOND, Duration.ofSeconds(1));

    assertEquals(3, times.gap(50));
    assertEquals(4, times.staleness(0, 9 * SECOND));
    assertEquals(0, times.staleness(1, 9 * SECOND));
  }
}
