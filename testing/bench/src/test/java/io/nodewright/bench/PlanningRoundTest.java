package io.nodewright.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.bench.PlanningRound.Change;
import io.nodewright.engine.Decision;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("extended")
class PlanningRoundTest {
  @ParameterizedTest
  @EnumSource
  void onlyAChangeCausesAWriteAndNoNodeNeedsOne(Change change) {
    PlanningRound round = new PlanningRound();
    round.nodes = 100;
    round.change = change;
    round.settle();

    for (int i = 0; i < 3; i++) {
      round.look();
      List<Decision> decisions = round.decide(new PlanningRound.CpuCounters());
      round.store();

      assertTrue(decisions.stream().allMatch(each -> each.nodes().isEmpty()));
      assertEquals(change == Change.NONE, decisions.stream().allMatch(Decision::quiet));
    }
  }
}
