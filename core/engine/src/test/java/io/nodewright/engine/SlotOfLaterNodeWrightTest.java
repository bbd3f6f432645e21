package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.START;
import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.MaintenancePolicyBuilder.aPolicy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.rollout.CompartmentSpec;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.rollout.Strategy;
import io.nodewright.engine.snapshot.PolicyView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// A later NodeWright has the only slot, and waits on that node for an edit of an earlier one.
class SlotOfLaterNodeWrightTest extends RevisionFixture {
  private void startLaterOn(String node) {
    fleet
        .relabel(node, "pool", "a")
        .maintenance(aPolicy("p").dailyWindowFrom(START).build())
        .nodeWright(
            aNodeWright("later")
                .priority(300)
                .selecting("pool", "a")
                .with(aPackage("kernel", "1.0.0").interrupt(Interrupt.Type.REBOOT)))
        .settle();
    assertEquals(List.of(node), fleet.cordoned());
  }

  @Test
  void aClosedWindowDoesNotSendTheNodeToTheBackOfTheQueue() {
    install(spec(app("1.0.0")));
    startLaterOn("n1");
    fleet.complete("n1", "kernel").settle().complete("n1", "kernel").settle();
    edit(spec(app("2.0.0"))).wait(Duration.ofHours(1)).runToCompletion();

    fleet.wait(Duration.ofHours(23)).runToCompletion();

    assertEquals(List.of(), fleet.cordoned());
    assertEquals("4/4", fleet.published("nw").completeNodes());
  }

  @Test
  void theNodeTakesThePlaceOfACanaryThatWaitsForItsSlot() {
    install(spec(app("1.0.0")));
    startLaterOn("n2");
    fleet.reset("n1", "nw").settle().allActions().clear();

    edit(spec(app("2.0.0")).pauseAt("1")).runToCompletion();

    assertEquals(List.of(), fleet.cordoned());
    assertEquals(List.of("n2"), reached());
    assertSays("AwaitingApproval", "(healthy: n2)");
  }

  @Test
  void aNodeWhoseCompartmentHasNoBudgetTakesNoCanarysPlace() {
    install(spec(live("old")));
    startLaterOn("n2");
    var single = new Strategy.Fixed(1, new Strategy.Thresholds(100, 0, 100));
    var pool = new LabelSelector(new TreeMap<>(Map.of("pool", "a")), List.of());
    fleet.policy(
        new PolicyView(
            "policy",
            new CompartmentSpec(
                CompartmentSpec.DEFAULT, LabelSelector.EVERYTHING, new Budget.Count(1), single),
            List.of(new CompartmentSpec("frozen", pool, new Budget.Count(0), single)),
            true));

    edit(spec(live("new")).pauseAt("1").budget(new Budget.Unset()).policy("policy"))
        .runToCompletion();

    assertSays("AwaitingApproval", "(healthy: n1)");
  }
}
