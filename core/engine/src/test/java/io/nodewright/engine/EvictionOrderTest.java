package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.START;
import static io.nodewright.engine.MaintenancePolicyBuilder.aPolicy;
import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.drain.BlockReason;
import io.nodewright.engine.drain.DrainSettings;
import io.nodewright.engine.drain.PodBuilder;
import io.nodewright.engine.drain.Refused;
import io.nodewright.engine.rollout.Budget;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Which pods a drain or a reboot asks for, and when.
class EvictionOrderTest extends MaintenancePolicyFixture {

  private static PodBuilder tolerant(String name) {
    return aPod(name).tolerating("", "Exists", "");
  }

  private String waitMessage() {
    return fleet.waitMessage("n1", "kernel");
  }

  @Test
  void criticalPodsGoOnceTheOthersAreGone() {
    fleet.pods().add(aPod("trainer")).add(aPod("mount").critical());

    fleet.nodeWright(oneByOne()).settle();
    assertEquals(List.of("evict trainer"), fleet.pods().calls());
    assertEquals("draining default/trainer; critical pods go last: default/mount", waitMessage());

    fleet.pods().gone("trainer");
    assertEquals(List.of("evict mount"), fleet.settle().pods().calls());
  }

  @Test
  void aCriticalPodStaysWithAPodThatCannotLeave() {
    fleet.pods().add(aPod("db")).guardedBy("db", "needs 1").add(aPod("storage").critical());

    fleet.nodeWright(oneByOne()).settle().wait(MINUTE).settle();

    assertFalse(fleet.pods().calls().contains("evict storage"));
  }

  private void blockedInTheFirstWindow() {
    fleet.deleteNode("n2").deleteNode("n3").deleteNode("n4");
    fleet.pods().add(aPod("db")).guardedBy("db", "needs 1").add(aPod("train"));
    start(aPolicy("p").dailyWindowFrom(START));
  }

  private List<String> callsInTheNextWindow() {
    fleet.wait(HOUR).settle().wait(MINUTE).settle().pods().gone("train").add(aPod("train")).calls();
    return fleet.wait(Duration.ofHours(23).minus(MINUTE)).settle().pods().calls();
  }

  @Test
  void aResumedDrainSparesTheOtherPodsInThreeWindowsOfFour() {
    blockedInTheFirstWindow();

    for (int window = 2; window <= 4; window++) {
      assertEquals(List.of("check db"), callsInTheNextWindow());
    }
    assertEquals(List.of("evict db", "evict train"), callsInTheNextWindow());
  }

  @Test
  void aResumedDrainContinuesOnceItsBlockerCanGo() {
    blockedInTheFirstWindow();
    callsInTheNextWindow();

    fleet.pods().unguarded("db");

    assertEquals(
        List.of("check db", "evict db", "evict train"), fleet.wait(MINUTE).settle().pods().calls());
  }

  @Test
  void aRebootWaitsForATolerantPodThatIsShuttingDownUntilItsGracePeriodEnds() {
    fleet.nodeWright(oneByOne()).settle().complete("n1", "kernel").settle();
    fleet.pods().add(tolerant("trainer").deletedAt(fleet.now().plus(Duration.ofMinutes(5))));

    fleet.complete("n1", "kernel").settle();
    assertEquals("draining default/trainer", waitMessage());

    fleet.wait(Duration.ofMinutes(5)).settle();
    assertEquals("interrupt", fleet.running("n1", "kernel"));
    assertTrue(fleet.allActions().toString().contains("were not drained: default/trainer"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theCheckOfATolerantPodCountsTheRebootBeforeIt(boolean inOneReconcile) {
    fleet.pods().add(tolerant("store-0")).add(tolerant("store-1").on("n2"));
    fleet.nodeWright(rebooting("nw").budget(new Budget.Count(2))).settle();
    fleet.complete("n1", "kernel").complete("n2", "kernel").settle().complete("n1", "kernel");
    if (!inOneReconcile) {
      fleet.settle();
    }

    fleet.complete("n2", "kernel").settle();

    assertEquals(
        List.of("store-0 []", "store-1 [n1]"),
        fleet.allActions().stream()
            .flatMap(
                action ->
                    action instanceof Action.CheckEviction check
                        ? Stream.of(check.pod().name() + " " + check.rebooting())
                        : Stream.empty())
            .toList());
  }

  @Test
  void aTimeoutDoesNotAdviseRemovingAPodThatIsShuttingDown() {
    fleet.pods().add(aPod("trainer").deletedAt(START.plus(HOUR)));
    fleet.nodeWright(
        oneByOne()
            .draining(new DrainSettings(false, true, true, true, MINUTE, Duration.ofSeconds(-1))));

    fleet.settle().wait(MINUTE).settle();

    assertHeld("shutting down until 2026-03-04T11:00:00Z: default/trainer. Remedy: wait for");
  }

  @Test
  void nobodyIsToldToWaitForADaemonSet() {
    fleet.pods().add(aPod("agent").daemonSet().label("kind", "training"));

    fleet.nodeWright(oneByOne().protecting("kind", "training")).settle();

    assertHeld("Remedy: change podNonInterruptLabels, because a DaemonSet's pod never finishes");
  }

  @ParameterizedTest
  @CsvSource({"1, 5", "11, 5", "20, 10", "60, 30", "9999, 30"})
  void aDenialIsRetriedLessOftenTheLongerItLasts(int attempts, int seconds) {
    for (BlockReason reason :
        List.of(BlockReason.POD_DISRUPTION_BUDGET, BlockReason.EVICTION_DEFERRED)) {
      assertEquals(
          START.plusSeconds(seconds),
          new Refused(aPod("web").build().ref(), "nw", "", START, reason, attempts).retryAt());
    }
  }

  @Test
  void criticalPodsGetTheirTurnAfterATimeout() {
    fleet.pods().add(aPod("slow")).add(aPod("dns").critical());
    fleet.nodeWright(
        oneByOne()
            .draining(new DrainSettings(false, true, true, true, MINUTE, Duration.ofSeconds(-1))));
    fleet.settle().wait(MINUTE).settle().pods().gone("slow").calls();

    assertEquals(List.of("evict dns"), fleet.settle().pods().calls());

    fleet.pods().gone("dns");
    assertEquals("apply", fleet.settle().running("n1", "kernel"));
  }
}
