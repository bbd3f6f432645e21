package io.nodewright.simulation.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.simulation.scenario.ScenarioKind;
import io.nodewright.simulation.scenario.ScenarioSize;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class SeedQueueTest {

  private static final long FROM = 100;
  private static final long COUNT = 1_500;

  @Test
  @DisplayName("each seed is handed out exactly once")
  void each() {
    assertEquals(
        LongStream.range(FROM, FROM + COUNT).boxed().toList(),
        handedOut().stream().sorted().toList());
  }

  @Test
  @DisplayName("the largest scenarios are handed out first")
  void largestFirst() {
    List<ScenarioSize> sizes = handedOut().stream().map(ScenarioKind.ALL::size).toList();
    assertEquals(sizes.stream().sorted(Comparator.reverseOrder()).toList(), sizes);
  }

  private static List<Long> handedOut() {
    SeedQueue seedQueue = new SeedQueue(ScenarioKind.ALL, FROM, COUNT);
    List<Long> seeds = new ArrayList<>();
    for (OptionalLong seed = seedQueue.next(); seed.isPresent(); seed = seedQueue.next()) {
      seeds.add(seed.getAsLong());
    }
    return seeds;
  }
}
