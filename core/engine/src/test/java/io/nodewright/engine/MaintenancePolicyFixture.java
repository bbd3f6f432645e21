package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNode;
import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.maintenance.HealthFacts;
import io.nodewright.engine.rollout.Budget;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A test superclass with four nodes in two zones, for tests of the MaintenancePolicy `p` and the
/// NodeWright `nw`.
abstract class MaintenancePolicyFixture {
  static final Duration HOUR = Duration.ofHours(1);
  static final Duration MINUTE = Duration.ofMinutes(1);

  static final HealthFacts FAILING =
      new HealthFacts("", new TreeMap<>(Map.of("n1", "gpus: 0 GPUs")));

  final TestFleet fleet =
      new TestFleet()
          .node(aNode("n1").label("zone", "a"))
          .node(aNode("n2").label("zone", "b"))
          .node(aNode("n3").label("zone", "a"))
          .node(aNode("n4").label("zone", "b"));

  static Fixtures.PackageBuilder kernel() {
    return aPackage("kernel", "1.0.0").interrupt(Interrupt.Type.REBOOT);
  }

  static Fixtures.NodeWrightBuilder rebooting(String name) {
    return aNodeWright(name).with(kernel());
  }

  static Fixtures.NodeWrightBuilder oneByOne() {
    return rebooting("nw").budget(new Budget.Count(1));
  }

  TestFleet start(MaintenancePolicyBuilder policy) {
    return start(policy, rebooting("nw"));
  }

  TestFleet start(MaintenancePolicyBuilder policy, Fixtures.NodeWrightBuilder nodeWright) {
    return fleet.maintenance(policy.build()).nodeWright(nodeWright).settle();
  }

  void assertCordoned(String... nodes) {
    assertEquals(List.of(nodes), fleet.settle().cordoned());
  }

  void assertHeld(String text) {
    String message = fleet.condition("nw", "NodesHeld").orElseThrow().message();
    assertTrue(message.contains(text), message);
  }

  void assertComplete(String nodes) {
    assertEquals(nodes, fleet.published("nw").completeNodes());
  }
}
