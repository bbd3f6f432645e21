package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.internal.admission.Admission;
import io.nodewright.engine.internal.admission.Admission.Effect;
import io.nodewright.engine.internal.admission.Admission.Held;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A custom check of whether a node may start work plugs in without changes to decision caching,
/// requeueing or status reporting.
class AdmissionCheckTest {
  private static final Instant DEADLINE = Fixtures.START.plusSeconds(90);

  private final TestFleet fleet =
      new TestFleet()
          .nodes("n1", "n2", "n3")
          .nodeWright(
              aNodeWright("nw").with(aPackage("a", "1.0.0").interrupt(Interrupt.Type.REBOOT)));

  private static Held held(Effect effect, Instant until) {
    return new Held(effect, Reason.BUDGET_EXHAUSTED, "closed", "wait", new Since.Unknown(), until);
  }

  @Test
  void anIdleRolloutStartsWhenAHoldExpires() {
    fleet
        .check(
            node ->
                node.context().now().isBefore(DEADLINE)
                    ? held(Effect.DELAY, DEADLINE)
                    : Admission.OPEN)
        .settle();
    assertEquals(List.of(), fleet.cordoned());
    assertEquals(Status.WAITING, fleet.status("n1", "nw"));
    assertEquals(DEADLINE, fleet.last().requeueAt());
    assertTrue(
        fleet
            .condition("nw", "NodesHeld")
            .orElseThrow()
            .message()
            .endsWith(": closed. Remedy: wait. Also on 2 other node(s)."));
    assertEquals(3, fleet.wait(Duration.ofSeconds(90)).settle().cordoned().size());
  }

  @Test
  void anOpenCheckAlsoSetsTheDeadline() {
    fleet.check(_ -> new Admission.Open(DEADLINE)).runToCompletion();
    assertEquals(DEADLINE, fleet.last().requeueAt());
  }

  @Test
  void aCheckCanDistinguishNodesThatTheCacheTreatsAsIdentical() {
    fleet
        .relabel("n2", "zone", "b")
        .check(
            node ->
                node.node().labels().containsKey("zone")
                    ? held(Effect.BLOCK, Instant.MAX)
                    : Admission.OPEN)
        .settle();
    assertEquals(List.of("n1", "n3"), fleet.cordoned());
    assertEquals(Status.BLOCKED, fleet.status("n2", "nw"));
  }

  @Test
  void aBatchCheckHoldsTheSecondBatchUntilItsDeadline() {
    fleet.edit(
        "nw",
        aNodeWright("nw")
            .with(aPackage("a", "1.0.0").interrupt(Interrupt.Type.REBOOT))
            .budget(new Budget.Count(1)));

    fleet
        .batchCheck(
            (_, batch) ->
                batch.currentBatch() > 1 && fleet.now().isBefore(DEADLINE)
                    ? held(Effect.DELAY, DEADLINE)
                    : Admission.OPEN)
        .runToCompletion();

    assertEquals("1/3", fleet.published("nw").completeNodes());
    assertEquals(List.of(), fleet.cordoned());
    assertEquals(
        List.of("BudgetExhausted n2 2"),
        fleet.published("nw").waits().stream()
            .map(
                wait ->
                    wait.first().reason().word()
                        + " "
                        + wait.first().node()
                        + " "
                        + wait.nodeCount())
            .toList());
    assertEquals(DEADLINE, fleet.last().requeueAt());
    assertEquals(List.of("n2"), fleet.wait(Duration.ofSeconds(90)).settle().cordoned());
  }
}
