package io.nodewright.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.lifecycle.Attempt.ContainerState;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.status.Status;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// How a failing interrupt is bounded and reported.
class FailingInterruptTest extends SharedInterruptFixture {

  FailingInterruptTest(String names, String affected) {
    super(names, affected);
  }

  @Test
  @DisplayName(
      "the fourth failed run ends the Job and emits an event on the node and the NodeWright")
  void restartLimit() {
    reachInterrupt();
    fleet.interruptPod("n1", "a", 3, BACK_OFF, "Unit gone.service not found");
    fleet.reconcile("nw");
    assertEquals(
        List.of(
            "Node: [nw] interrupt Job nw-interrupt-service-n1 on node n1 ended after 3"
                + " restarts (allowance 3); last error: Unit gone.service not found",
            "NodeWright: [nw] interrupt Job nw-interrupt-service-n1 on node n1 ended after 3"
                + " restarts (allowance 3); last error: Unit gone.service not found"),
        fleet.events("RestartLimitExceeded"));
    fleet.settle();
    assertEquals("interrupt/erroring", fleet.at("n1", "nw", affected + "|1.0.0"));
    assertEquals(Status.ERRORING, fleet.status("n1", "nw"));
    assertEquals("cordoned by nw", fleet.cordon("n1"));
    assertEquals("TIMED_OUT", fleet.waitReason("n1", affected));
    assertTrue(fleet.waitMessage("n1", affected).contains("Unit gone.service not found"));
  }

  @Test
  @DisplayName("while restarts remain, the package is erroring but the node is not")
  void restartsRemain() {
    reachInterrupt();
    fleet.interruptPod("n1", "a", 2, BACK_OFF, "no").settle();
    assertEquals("interrupt/erroring", fleet.at("n1", "nw", affected + "|1.0.0"));
    assertEquals(2, fleet.restarts("n1", "nw", affected + "|1.0.0"));
    assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
    assertTrue(fleet.job("n1", "a").isPresent());
  }

  @Test
  @DisplayName("a failing reboot is limited only by its deadline")
  void failingReboot() {
    rebooting(Duration.ofHours(1));
    fleet.interruptPod("n1", "a", 40, BACK_OFF, "still up").settle();
    assertEquals("interrupt/erroring", fleet.at("n1", "nw", affected + "|1.0.0"));
    assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
  }

  @Test
  @DisplayName("an interrupt that reaches its deadline makes the node erroring")
  void deadline() {
    rebooting(Duration.ofMinutes(20));
    assertEquals(Duration.ofMinutes(20), fleet.interruptJob("n1", "a").orElseThrow().deadline());
    fleet.failJob("n1", "a", "DeadlineExceeded");
    fleet.reconcile("nw");
    assertEquals(
        "Node: [nw] interrupt Job nw-interrupt-reboot-n1 on node n1 reached its deadline of 20m",
        fleet.events("DeadlineExceeded").getFirst());
    fleet.settle();
    assertEquals(Status.ERRORING, fleet.status("n1", "nw"));
    assertEquals("cordoned by nw", fleet.cordon("n1"));
  }

  @Test
  @DisplayName(
      "a Job that cannot terminate because its node is unreachable counts as failed after two minutes")
  void unreachableNode() {
    rebooting(Duration.ofHours(1)).failing("n1", "a").settle();
    assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
    fleet.wait(Duration.ofMinutes(2));
    fleet.reconcile("nw");
    String told =
        "[nw] interrupt Job nw-interrupt-reboot-n1 for packages "
            + String.join(", ", names)
            + " on node n1 counts as"
            + " failed: its deadline passed and its pod cannot terminate because the node is"
            + " unreachable";
    assertEquals(List.of("Node: " + told, "NodeWright: " + told), fleet.events("NodeNeverBack"));
    fleet.settle();
    assertEquals(List.of(), fleet.events("NodeNeverBack"));
    assertEquals("interrupt/erroring", fleet.at("n1", "nw", affected + "|1.0.0"));
    assertEquals(Status.ERRORING, fleet.status("n1", "nw"));
    assertTrue(fleet.waitMessage("n1", affected).contains("the node is unreachable"));
    assertEquals(
        "recover the node, or delete the Node if it will not return",
        fleet.findWait("n1", affected).orElseThrow().remedy());
  }

  @Test
  @DisplayName("deleting the failed Job retries the interrupt")
  void deletedJob() {
    reachInterrupt();
    fleet.interruptPod("n1", "a", 3, BACK_OFF, "no").settle();
    fleet.deleteJob("nw-interrupt-service-n1").settle();
    assertEquals("interrupt", fleet.running("n1", "a"));
    assertEquals(running(), fleet.at("n1", "nw", affected + "|1.0.0"));
    assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
  }

  @Test
  @DisplayName("the restart limit is not enforced while the node's state is unreadable")
  void unreadableState() {
    reachInterrupt();
    NodeState before = fleet.view("n1").record("nw").state();
    fleet.interruptPod("n1", "a", 9, BACK_OFF, "no");
    fleet.record("n1", "nw", new NodeState.Unreadable("no JSON")).settle();
    assertTrue(fleet.job("n1", "a").isPresent());
    fleet.record("n1", "nw", before).settle();
    assertEquals("interrupt/erroring", fleet.at("n1", "nw", affected + "|1.0.0"));
    assertFalse(fleet.job("n1", "a").isPresent());
  }

  @Test
  @DisplayName("an image pull failure is reported once and shown as the wait reason")
  void pullFailure() {
    rebooting(Duration.ofHours(1));
    fleet.interruptPod("n1", "a", 0, notStarted("ImagePullBackOff"), "").reconcile("nw");
    String cause = "container interrupt, image example/agent:7.0.0: ImagePullBackOff: not found";
    assertEquals(
        List.of("NodeWright: Package [a:1.0.0] stage [interrupt] on node [n1]: " + cause),
        fleet.events("Apply"));
    assertEquals("interrupt/erroring", fleet.at("n1", "nw", affected + "|1.0.0"));
    assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
    assertEquals(
        "interrupt reboot" + sharedBy() + " cannot start: " + cause,
        fleet.waitMessage("n1", affected));
    assertTrue(fleet.settle().reconcile("nw").quiet(), "reported only once");
  }

  @Test
  @DisplayName("an image pull failure of an uninstall interrupt is reported once")
  void uninstallPullFailure() {
    reachUninstallInterrupt();
    fleet.interruptPod("n1", "a", 0, notStarted("ErrImageNeverPull"), "").reconcile("nw");
    assertEquals(1, fleet.events("Apply").size());
    assertEquals("uninstall-interrupt/erroring", fleet.at("n1", "nw", affected + "|1.0.0"));
    assertTrue(fleet.settle().reconcile("nw").quiet(), "reported only once");
  }

  @Test
  @DisplayName("the wait reason for a pull failure includes earlier restarts")
  void pullFailureAfterRestarts() {
    reachInterrupt();
    fleet.interruptPod("n1", "a", 1, BACK_OFF, "no").settle();
    fleet.interruptPod("n1", "a", 0, notStarted("ImagePullBackOff"), "").reconcile("nw");
    assertEquals(
        "interrupt service"
            + sharedBy()
            + " failed and was restarted 1 time(s); last error: container"
            + " interrupt, image example/agent:7.0.0: ImagePullBackOff: not found",
        fleet.waitMessage("n1", affected));
  }

  @Test
  @DisplayName(
      "a container that is not created within a minute is reported once, on the node and the NodeWright")
  void containerNotCreated() {
    reachInterrupt();
    fleet.interruptPod("n1", "a", 0, notStarted("CreateContainerError"), "").settle();
    assertEquals(List.of(), fleet.events("ContainerNotStarted"));
    fleet.wait(Duration.ofSeconds(61)).reconcile("nw");
    assertEquals(2, fleet.events("ContainerNotStarted").size());
    assertEquals("interrupt/erroring", fleet.at("n1", "nw", affected + "|1.0.0"));
    assertTrue(fleet.settle().reconcile("nw").quiet(), "reported only once");
  }

  @Test
  @DisplayName("a pod that the API server rejects is reported once, on the node and the NodeWright")
  void rejectedPod() {
    reachInterrupt();
    fleet.wait(Duration.ofSeconds(119)).reconcile("nw");
    assertEquals(List.of(), fleet.events("PodRejected"));
    fleet.wait(Duration.ofSeconds(2)).reconcile("nw");
    assertEquals(2, fleet.events("PodRejected").size());
    assertEquals(running(), fleet.at("n1", "nw", affected + "|1.0.0"));
    assertTrue(fleet.settle().reconcile("nw").quiet(), "reported only once");
  }

  private TestFleet rebooting(Duration timeout) {
    packages.replaceAll((_, each) -> each.interrupt(Interrupt.Type.REBOOT).stageTimeout(timeout));
    return reachInterrupt();
  }

  private void reachUninstallInterrupt() {
    reachInterrupt().runToCompletion();
    packages.replaceAll((_, each) -> each.uninstall(true, true));
    fleet.edit("nw", spec()).settle();
    names.forEach(name -> fleet.complete("n1", name));
    fleet.settle();
  }

  private String running() {
    return affected.equals("a") ? "interrupt/in_progress" : "interrupt/skipped";
  }

  private static ContainerState notStarted(String reason) {
    return new ContainerState.Waiting(reason, "not found");
  }
}
