package io.nodewright.bench.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class LongTailDrainsTest {
  @Test
  void theIdealScheduleRefillsEachSlotAtOnce() {
    // The first node takes 14 s, while the others take 5 s each in the second slot.
    assertEquals(15, new LongTailDrains(List.of(10.0, 1.0, 1.0, 1.0)).idealSeconds(2, 4));
  }
}
