package io.nodewright.engine;

import static io.nodewright.engine.MaintenancePolicyBuilder.aPolicy;
import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Control-plane nodes are disrupted one at a time, even if work began before the policy existed.
class ControlPlaneLimitTest extends MaintenancePolicyFixture {

  @BeforeEach
  void twoControlPlaneNodes() {
    fleet.deleteNode("n3").deleteNode("n4");
    List.of("n1", "n2")
        .forEach(node -> fleet.relabel(node, "node-role.kubernetes.io/control-plane", ""));
  }

  private void guard(String node) {
    fleet.pods().add(aPod("db-" + node).on(node)).guardedBy("db-" + node, "needs 1 healthy pod");
  }

  private List<String> jobsOnceDrained(String... nodes) {
    for (String node : nodes) {
      fleet.pods().gone("db-" + node);
    }
    return fleet.settle().nodesWithRunningJobs();
  }

  @Test
  void ofTwoDrainingNodesTheFirstByNameProceeds() {
    guard("n1");
    guard("n2");
    fleet
        .nodeWright(rebooting("nw"))
        .settle()
        .maintenance(aPolicy("p").unlimited().build())
        .settle();
    assertEquals(List.of(), jobsOnceDrained("n2"));
    assertEquals(List.of("n1"), jobsOnceDrained("n1"));
  }

  @Test
  void aDrainWaitsForARunningNodeThatNoPolicySelects() {
    guard("n1");
    fleet
        .nodeWright(rebooting("nw"))
        .settle()
        .maintenance(aPolicy("p").unlimited().selecting("zone", "a").build())
        .settle();
    assertEquals(List.of("n2"), jobsOnceDrained("n1"));
    assertEquals(List.of("n1"), fleet.runNodeToCompletion("n2").nodesWithRunningJobs());
  }

  @Test
  void aCordonWaitsForADrainingNodeThatNoPolicySelects() {
    guard("n2");
    fleet.nodeWright(rebooting("other").selecting("zone", "b")).settle();
    start(aPolicy("p").unlimited().selecting("zone", "a"), rebooting("nw").selecting("zone", "a"));
    assertCordoned("n2");
  }

  @Test
  void aCordonWaitsForASoakingNode() {
    start(aPolicy("p").unlimited().soak(HOUR)).runToCompletion();
    assertComplete("1/2");
    assertHeld("allows one control-plane node at a time, and waits for n1");
    fleet.wait(HOUR);
    assertCordoned("n2");
  }
}
