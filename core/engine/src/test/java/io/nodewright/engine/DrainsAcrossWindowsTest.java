package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.START;
import static io.nodewright.engine.MaintenancePolicyBuilder.aPolicy;
import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.drain.DrainSettings;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.status.Status;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("extended")
class DrainsAcrossWindowsTest extends MaintenancePolicyFixture {
  private static final Duration UNTIL_NEXT_WINDOW = Duration.ofHours(23);

  private void startWithUndrainableNode(int budget, Duration timeout) {
    fleet.pods().add(aPod("db").on("n1")).guardedBy("db", "needs 1 healthy pod");
    start(
        aPolicy("p").dailyWindowFrom(START),
        rebooting("nw")
            .budget(new Budget.Count(budget))
            .draining(new DrainSettings(false, true, true, true, timeout, Duration.ofSeconds(-1))));
    assertCordoned("n1");
    fleet.wait(HOUR);
    assertCordoned();
    fleet.wait(MINUTE).settle();
  }

  private void nextWindow() {
    fleet.wait(UNTIL_NEXT_WINDOW.minus(MINUTE)).settle();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 4})
  void otherNodesGoFirstInTheNextWindow(int budget) {
    startWithUndrainableNode(budget, Duration.ZERO);
    nextWindow();
    for (String node : List.of("n2", "n3", "n4")) {
      assertCordoned(node);
      fleet.runNodeToCompletion(node);
    }
    assertCordoned("n1");
  }

  @Test
  void twoUndrainableNodesAlternate() {
    fleet
        .deleteNode("n3")
        .deleteNode("n4")
        .pods()
        .add(aPod("cache").on("n2"))
        .guardedBy("cache", "needs 1 healthy pod");
    startWithUndrainableNode(1, Duration.ZERO);
    for (String node : List.of("n2", "n1", "n2")) {
      nextWindow();
      assertCordoned(node);
      fleet.wait(HOUR).settle().wait(MINUTE).settle();
    }
  }

  @Test
  void theBlockerStaysVisibleBetweenWindows() {
    startWithUndrainableNode(1, Duration.ZERO);
    assertHeld("DrainBlocked on n1");
    assertTrue(
        fleet
            .condition("nw", "DrainBlocked")
            .orElseThrow()
            .message()
            .contains("needs 1 healthy pod"));
  }

  @Test
  void drainTimeAccumulatesAndStartsOverAfterATimeout() {
    startWithUndrainableNode(1, Duration.ofMinutes(90));
    nextWindow();
    assertEquals(
        Status.IN_PROGRESS,
        fleet.runToCompletion().wait(Duration.ofMinutes(29)).settle().status("n1", "nw"));
    assertEquals(Status.ERRORING, fleet.wait(MINUTE).settle().status("n1", "nw"));

    fleet
        .wait(Duration.ofMinutes(30))
        .settle()
        .wait(MINUTE)
        .settle()
        .pods()
        .unguarded("db")
        .forgetRefusals()
        .calls();
    nextWindow();
    assertEquals(List.of("evict db"), fleet.pods().calls());
  }
}
