package io.nodewright.simulation.random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SeededRandomTest {

  private final SeededRandom random = new SeededRandom(8412);

  @Test
  void aValueDependsOnlyOnSeedTopicAndKeys() {
    int first = random.roll(1_000_000, "latency", "node-1", 7);
    random.roll(6, "something else");
    assertEquals(first, random.roll(1_000_000, "latency", "node-1", 7));
    assertNotEquals(first, random.roll(1_000_000, "latency", "node-1", 8));
    assertNotEquals(first, random.roll(1_000_000, "lateness", "node-1", 7));
    assertNotEquals(first, new SeededRandom(8413).roll(1_000_000, "latency", "node-1", 7));
  }

  @Test
  void valuesAreStableAcrossMachinesAndVersions() {
    // If this value changes, every recorded seed produces a different scenario.
    assertEquals(8105545125029418237L, new SeededRandom(1).bits("topic", "key", 2));
  }

  @Test
  void textsThatAreSplitDifferentlyAreDifferentKeys() {
    assertNotEquals(random.bits("t", "ab", "c"), random.bits("t", "a", "bc"));
  }

  @Test
  void happensMatchesItsProbability() {
    long hits = IntStream.range(0, 10_000).filter(i -> random.happens(0.1, "hit", i)).count();
    assertTrue(900 < hits && hits < 1_100, () -> "hits: " + hits);
  }

  @Test
  void aSpanLiesBetweenItsBounds() {
    for (int i = 0; i < 100; i++) {
      Duration span = random.between(Duration.ofMillis(5), Duration.ofMillis(8), "span", i);
      assertTrue(span.toMillis() >= 5 && span.toMillis() < 8);
    }
    assertEquals(
        Duration.ofSeconds(1), random.between(Duration.ofSeconds(1), Duration.ofSeconds(1), "x"));
  }
}
