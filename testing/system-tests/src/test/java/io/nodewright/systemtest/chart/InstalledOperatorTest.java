package io.nodewright.systemtest.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs a rollout with an interrupt, using the chart's ServiceAccount, RBAC rules and webhooks, and
/// checks the resulting requests, events and pods.
@Tag("sandbox")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class InstalledOperatorTest {

  /// The expected events for two nodes and two packages. Each stage emits one event when it starts
  /// and one when it finishes.
  private static final String EVENTS =
      """
      Node Apply/apply Normal x8
      Node Apply/config Normal x8
      Node Apply/interrupt Normal x2
      Node Apply/post-interrupt Normal x4
      Node Cordon/Cordon Normal x2
      Node Cordon/Uncordon Normal x2
      Node Interrupt/InterruptCompleted Normal x2
      Node Interrupt/InterruptStarted Normal x2
      Node State/Complete Normal x2
      NodeWright Apply/apply Normal
      NodeWright Apply/config Normal
      NodeWright Apply/post-interrupt Normal
      NodeWright Batch/BatchCompleted Normal x1
      NodeWright Batch/BatchStarted Normal x1
      NodeWright Interrupt/InterruptCompleted Normal x2
      NodeWright Interrupt/InterruptStarted Normal x2
      NodeWright State/complete Normal x1
      NodeWright State/in_progress Normal x1
      """;

  @AutoClose
  private final InstalledRollout rollout =
      new InstalledRollout(
          "nodewright",
          List.of(
              "--set=imagePullSecret=pull",
              "--set=controllerManager.manager.env.interruptMemory=512Mi"));

  private final ChartInstallation installed = rollout.installation();

  InstalledOperatorTest() throws IOException {}

  @BeforeAll
  void rollOut() {
    rollout.run();
  }

  @Test
  @DisplayName(
      "the chart's RBAC rules suffice for a rollout with webhooks, a drain and an interrupt")
  void nothingIsForbidden() {
    assertTrue(installed.audit().count() > 100, "hardly any request was seen");
    assertEquals(List.of(), installed.audit().forbidden());
    assertTrue(
        installed.log().contains("all required RBAC permissions are granted"), installed.log());
  }

  @Test
  void logsNoWarningOrError() {
    // Ignore the warning about an outdated JDK, which depends on the machine.
    assertEquals(
        List.of(),
        installed.lines("warn").stream()
            .filter(line -> !line.contains("RuntimeVersionLogger"))
            .toList());
    assertEquals(List.of(), installed.lines("error"));
  }

  @Test
  @DisplayName(
      "each transition emits one event on the node and the NodeWright, and nothing else does")
  void events() {
    assertEquals(EVENTS, rollout.eventSummary());
  }

  @Test
  @DisplayName("each package pod has the pull secret and no ServiceAccount token")
  void podsHaveThePullSecret() {
    List<Pod> pods = rollout.pods();
    assertFalse(pods.isEmpty());
    for (Pod pod : pods) {
      assertEquals(
          List.of("pull"),
          pod.getSpec().getImagePullSecrets().stream().map(each -> each.getName()).toList());
      assertNoToken(pod);
    }
  }

  @Test
  @DisplayName("stages get their resources from the LimitRange, interrupts from INTERRUPT_MEMORY")
  void resourcesAreThoseOfTheNamespace() {
    assertEquals(
        Map.of(
            "stage", Set.of("cpu 250m to 500m, memory 256Mi to 512Mi"),
            "interrupt", Set.of("cpu 500m to 500m, memory 512Mi to 512Mi")),
        rollout.resources());
  }

  @Test
  @DisplayName("a completed rollout causes no writes or logs for longer than the resync interval")
  void quiet() {
    quietFor(Duration.ofSeconds(75));
  }

  @Test
  @DisplayName("a completed rollout causes no writes or logs for ten minutes")
  void quietForTenMinutes() {
    quietFor(Duration.ofMinutes(10));
  }

  private void quietFor(Duration time) {
    rollout.awaitSettled();
    Instant begin = Instant.now();
    int lines = installed.lines("info").size();
    Await.until(
        "the observation period has passed",
        time.plusMinutes(1),
        () -> Instant.now().isAfter(begin.plus(time)));
    assertEquals(List.of(), installed.audit().writesSince(begin));
    assertEquals(lines, installed.lines("info").size(), installed.log());
  }

  @ParameterizedTest(name = "the operator works the same in namespace {0}")
  @ValueSource(strings = {"skyhook", "third"})
  void worksAlike(String namespace) throws IOException {
    try (InstalledRollout other =
        new InstalledRollout(namespace, List.of("--set=limitRange=null"))) {
      other.run();
      assertEquals(List.of(), other.installation().audit().forbidden());
      assertEquals(EVENTS, other.eventSummary());
      assertEquals(
          Map.of(
              "stage", Set.of(""),
              "interrupt", Set.of("cpu 500m to 500m, memory 256Mi to 256Mi")),
          other.resources(),
          "without a LimitRange, stages have no resources");
      for (Pod pod : other.pods()) {
        assertEquals(List.of(), pod.getSpec().getImagePullSecrets());
        assertNoToken(pod);
      }
      other.delete();
    }
  }

  private static void assertNoToken(Pod pod) {
    assertEquals(false, pod.getSpec().getAutomountServiceAccountToken());
    assertTrue(
        pod.getSpec().getVolumes().stream().allMatch(volume -> volume.getProjected() == null),
        pod::toString);
  }
}
