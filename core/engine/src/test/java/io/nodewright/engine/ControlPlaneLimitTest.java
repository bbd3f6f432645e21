package io.nodewright.engine;

import static io.nodewright.engine.MaintenancePolicyBuilder.aPolicy;
import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.engine.drain.PodBuilder;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  private static PodBuilder component(String name, String node) {
    return aPod(name + "-" + node)
        .in("kube-system")
        .on(node)
        .label("tier", "control-plane")
        .label("component", name)
        .mirror();
  }

  @Test
  void aPodThatIsNotReadyAfterTheBootDelaysTheNextNode() {
    fleet.pods().add(component("etcd", "n1")).add(component("etcd", "n2"));
    start(aPolicy("p").unlimited()).pods().add(component("etcd", "n1").unreadyMirror());
    fleet.runToCompletion().wait(HOUR);
    assertCordoned();
    assertComplete("1/2");
    assertHeld("waits for n1 (pod kube-system/etcd-n1 is not Ready)");
    assertEquals(Set.of("n1", "n2"), fleet.last().podsWanted());

    fleet.pods().add(component("etcd", "n1"));
    fleet.runToCompletion();
    assertComplete("2/2");
    assertEquals(Set.of(), fleet.last().podsWanted());
  }

  @Test
  void aCordonWaitsUntilTheOtherNodesPodsAreListed() {
    fleet.pods().seen("n2", false);
    start(aPolicy("p").unlimited());
    assertCordoned();
    fleet.pods().seen("n2", true);
    assertCordoned("n1");
  }

  @ParameterizedTest(name = "with {0} down on n1 and {1} on n2, {2} goes first")
  @CsvSource({
    "etcd, etcd, n1",
    "kube-scheduler, kube-controller-manager, n1",
    "kube-apiserver, etcd, n2",
    "kube-scheduler, kube-apiserver, n2"
  })
  void oneOfTwoMembersThatAreDownCanBeFixed(String first, String second, String expected) {
    fleet
        .pods()
        .add(component(second, "n1"))
        .add(component(first, "n2"))
        .add(component(first, "n1").unreadyMirror())
        .add(component(second, "n2").unreadyMirror());
    start(aPolicy("p").unlimited());
    assertCordoned(expected);
  }

  @Test
  void aDrainGivesWayToTheMemberThatIsDown() {
    guard("n1");
    fleet.pods().add(component("etcd", "n1")).add(component("etcd", "n2"));
    start(aPolicy("p"), oneByOne());
    assertCordoned("n1");
    fleet.pods().add(component("etcd", "n2").unreadyMirror());
    fleet.settle().wait(MINUTE).settle().wait(MINUTE);
    assertCordoned("n2");

    fleet.pods().add(component("etcd", "n2")).gone("db-n1");
    fleet.runToCompletion();
    assertComplete("2/2");
  }

  @Test
  void aMemberWhoseStaticPodHasGoneIsDown() {
    fleet.pods().add(component("etcd", "n1")).add(component("etcd", "n2"));
    start(aPolicy("p").unlimited()).pods().gone("etcd-n1");
    fleet.runToCompletion().restartOperator().wait(HOUR);
    assertCordoned();
    assertHeld("waits for n1 (it has no etcd pod, unlike the others)");

    fleet.pods().add(component("etcd", "n1"));
    fleet.runToCompletion();
    assertComplete("2/2");
  }

  @Test
  void nodesWithOtherRolesMayRunOtherComponents() {
    fleet.relabel("n2", "node-role.kubernetes.io/etcd", "true");
    fleet.pods().add(component("kube-apiserver", "n1")).add(component("etcd", "n2"));
    start(aPolicy("p").unlimited()).runToCompletion();
    assertComplete("2/2");
  }

  @Test
  void otherStaticPodsDoNotCount() {
    fleet.pods().add(aPod("proxy").in("kube-system").on("n2").unreadyMirror());
    start(aPolicy("p").unlimited());
    assertCordoned("n1");
  }

  @Test
  void workersDoNotWaitForAMemberThatIsDown() {
    fleet
        .node(Fixtures.aNode("n3").label("zone", "a"))
        .pods()
        .add(component("etcd", "n1"))
        .add(component("etcd", "n2").unreadyMirror());
    start(aPolicy("p"), oneByOne().selecting("zone", "a"));
    assertCordoned("n3");
  }
}
