package io.nodewright.api.pod;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.nodewright.engine.drain.BlockReason;
import io.nodewright.engine.drain.DrainBlocker;
import io.nodewright.engine.drain.PodRef;
import io.nodewright.engine.drain.PodView;
import io.nodewright.engine.drain.PodView.Controller;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Covers pod views, the drain blocker annotation and eviction requests.
class PodsTest {

  private static final PodViews VIEWS = new PodViews("nodewright");
  private static final PodRef WEB = new PodRef("default", "web-0", "u1");

  @Test
  @DisplayName("a ReplicaSet's pod is read with its node and labels")
  void workload() {
    assertEquals(
        Optional.of(
            new PodView(
                WEB,
                "n1",
                new TreeMap<>(Map.of("app", "web")),
                false,
                false,
                false,
                false,
                Controller.OTHER,
                false,
                false)),
        VIEWS.of(pod("ReplicaSet", true).build()));
  }

  @Test
  @DisplayName("every pod property that affects a drain is read")
  void facts() {
    Pod pod =
        pod("DaemonSet", true)
            .editMetadata()
            .addToAnnotations("kubernetes.io/config.mirror", "x")
            .withDeletionTimestamp("2026-03-04T10:00:00Z")
            .endMetadata()
            .editSpec()
            .addNewToleration()
            .withOperator("Exists")
            .endToleration()
            .addNewVolume()
            .withName("scratch")
            .withNewEmptyDir()
            .endEmptyDir()
            .endVolume()
            .endSpec()
            .withNewStatus()
            .withPhase("Failed")
            .endStatus()
            .build();

    PodView seen = VIEWS.of(pod).orElseThrow();

    assertTrue(seen.mirror() && seen.terminating() && seen.staysOnCordoned());
    assertTrue(seen.emptyDir() && seen.finished());
    assertEquals(Controller.DAEMON_SET, seen.controller());
  }

  @Test
  @DisplayName(
      "a Node as owner makes no mirror pod, and a non-controller owner is not a controller")
  void owners() {
    assertFalse(VIEWS.of(pod("Node", true).build()).orElseThrow().mirror());
    assertEquals(
        Controller.NONE, VIEWS.of(pod("ReplicaSet", false).build()).orElseThrow().controller());
  }

  @Test
  @DisplayName("a package pod is identified by its namespace and both labels")
  void packagePods() {
    Map<String, String> labels =
        Map.of("nodewright.nvidia.com/name", "nw", "nodewright.nvidia.com/package", "p-1.0.0");

    assertEquals(List.of(true, false), List.of(in("nodewright", labels), in("x", labels)));
    assertEquals(false, in("nodewright", Map.of("nodewright.nvidia.com/name", "nw")));
  }

  @Test
  @DisplayName("drain blockers are written in sorted order and can be read back")
  void blockers() {
    DrainBlocker budget =
        new DrainBlocker("default", "web-0", BlockReason.POD_DISRUPTION_BUDGET, "no \"room\"");
    DrainBlocker bare =
        new DrainBlocker("a", "bare", BlockReason.UNMANAGED_POD, "pod has no managing controller");

    String text = DrainBlockers.write(List.of(budget, bare));

    assertEquals(
        "[{\"namespace\":\"a\",\"name\":\"bare\",\"reason\":\"UnmanagedPod\","
            + "\"detail\":\"pod has no managing controller\"},"
            + "{\"namespace\":\"default\",\"name\":\"web-0\",\"reason\":\"PodDisruptionBudget\","
            + "\"detail\":\"no \\\"room\\\"\"}]",
        text);
    assertEquals(List.of(bare, budget), DrainBlockers.read(text));
    assertEquals(List.of(), DrainBlockers.read("[{\"reason\":\"Mood\"}]"));
    assertEquals(List.of(), DrainBlockers.read("{not-json"));
  }

  @Test
  @DisplayName("the request has a UID precondition and a grace period rounded up to seconds")
  void grace() {
    assertEquals(
        46L,
        Evictions.eviction(WEB, Duration.ofMillis(45_001))
            .getDeleteOptions()
            .getGracePeriodSeconds());
    assertEquals(0L, Evictions.deletion(WEB, Duration.ZERO).getGracePeriodSeconds());
    assertNull(Evictions.deletion(WEB, Duration.ofSeconds(-1)).getGracePeriodSeconds());
    assertEquals("u1", Evictions.deletion(WEB, Duration.ZERO).getPreconditions().getUid());
  }

  @Test
  @DisplayName(
      "a rejected eviction is attributed to a PodDisruptionBudget only for a 429 with that cause")
  void refusals() {
    Status budget =
        new StatusBuilder()
            .withNewDetails()
            .addNewCause(
                "DisruptionBudget", "The disruption budget web needs 3", "DisruptionBudget")
            .endDetails()
            .build();

    assertEquals(
        Optional.of("The disruption budget web needs 3"), Evictions.refusedByBudget(429, budget));
    assertEquals(Optional.empty(), Evictions.refusedByBudget(429, new Status()));
    assertEquals(Optional.empty(), Evictions.refusedByBudget(500, budget));
  }

  private static boolean in(String namespace, Map<String, String> labels) {
    return VIEWS
        .of(
            pod("Job", true)
                .editMetadata()
                .withNamespace(namespace)
                .withLabels(labels)
                .endMetadata()
                .build())
        .orElseThrow()
        .ofPackage();
  }

  private static PodBuilder pod(String ownerKind, boolean controls) {
    return new PodBuilder()
        .withNewMetadata()
        .withNamespace("default")
        .withName("web-0")
        .withUid("u1")
        .addToLabels("app", "web")
        .addNewOwnerReference()
        .withKind(ownerKind)
        .withName("web")
        .withController(controls)
        .endOwnerReference()
        .endMetadata()
        .withNewSpec()
        .withNodeName("n1")
        .endSpec();
  }

  @Test
  void readinessIsReadOnlyForMirrorPods() {
    assertFalse(VIEWS.of(pod("Node", true).build()).orElseThrow().termination().unreadyMirror());
    for (String ready : List.of("True", "False", "Unknown")) {
      Pod mirror =
          pod("Node", true)
              .editMetadata()
              .addToAnnotations("kubernetes.io/config.mirror", "x")
              .endMetadata()
              .withNewStatus()
              .addNewCondition()
              .withType("Ready")
              .withStatus(ready)
              .endCondition()
              .endStatus()
              .build();
      assertEquals(
          !ready.equals("True"),
          VIEWS.of(mirror).orElseThrow().termination().unreadyMirror(),
          ready);
    }
  }
}
