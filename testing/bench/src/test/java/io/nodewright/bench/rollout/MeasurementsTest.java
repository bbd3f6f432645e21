package io.nodewright.bench.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class MeasurementsTest {

  private static final long SECOND = 1_000_000_000;

  @Test
  void aWaitRunsFromAPodsLastContainerToTheNextPod() {
    StageTimes times = new StageTimes();
    times.started("n1", "apply", 0, Duration.ofSeconds(1));
    times.started("n1", "apply", SECOND, Duration.ofSeconds(1));
    times.started("n1", "config", 5 * SECOND, Duration.ofSeconds(1));

    assertEquals(3, times.gap(50));
  }

  @Test
  void aCountIsStaleFromTheFirstCompletionThatItMisses() {
    StatusStaleness staleness = new StatusStaleness();
    staleness.shown(0, Instant.ofEpochSecond(12));
    staleness.shown(1, Instant.ofEpochSecond(27));
    staleness.shown(2, Instant.ofEpochSecond(99));

    assertEquals(7, staleness.worst(List.of(Instant.ofEpochSecond(10), Instant.ofEpochSecond(20))));
  }
}
