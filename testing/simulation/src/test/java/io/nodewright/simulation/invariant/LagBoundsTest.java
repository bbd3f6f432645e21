package io.nodewright.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.simulation.scenario.ScenarioKind;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LagBoundsTest {

  @Test
  void theToleranceOfTheBudgetRarelyCoversAWholeFaultPeriod() {
    long covered =
        LongStream.range(0, 1_000)
            .mapToObj(ScenarioKind.ALL::scenario)
            .filter(each -> LagBounds.liveRead(each).compareTo(each.faultsEnd()) >= 0)
            .count();

    assertTrue(covered < 30, covered + " of 1,000 seeds");
  }
}
