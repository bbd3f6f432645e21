package io.nodewright.engine.drain;

import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nodewright.engine.rollout.LabelSelector;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Pods that delay a drain because they match `podNonInterruptLabels`, and the messages about it.
class ProtectedPodsTest {

  private static final LabelSelector PROTECTED =
      new LabelSelector(new TreeMap<>(Map.of("job", "training")), List.of());

  @ParameterizedTest(name = "{0}")
  @MethodSource("rows")
  void holding(String title, LabelSelector selector, PodBuilder pod, boolean holds) {
    assertEquals(
        holds ? List.of(pod.build().ref()) : List.of(),
        ProtectedPods.holding(selector, List.of(pod.build())));
  }

  static Stream<Arguments> rows() {
    return Stream.of(
        arguments("a protected pod holds the drain", PROTECTED, training(), true),
        arguments("an empty selector protects no pod", LabelSelector.EVERYTHING, training(), false),
        arguments(
            "a finished pod does not hold the drain", PROTECTED, training().finished(), false),
        arguments("a terminating pod holds the drain", PROTECTED, training().terminating(), true),
        arguments(
            "a pod that does not match does not hold the drain", PROTECTED, aPod("web"), false),
        arguments(
            "a matching DaemonSet, mirror or kube-system pod holds the drain",
            PROTECTED,
            training().daemonSet().mirror().in("kube-system"),
            true),
        arguments("a package pod never holds the drain", PROTECTED, training().ofPackage(), false));
  }

  private static PodBuilder training() {
    return aPod("training").label("job", "training");
  }

  @Test
  @DisplayName("the message names one node")
  void oneNode() {
    assertEquals(
        "1 node blocked by non-interrupt pods (n1). Waiting.",
        DrainTexts.barrier(new TreeSet<>(List.of("n1"))));
  }

  @Test
  @DisplayName("the message sorts the node names")
  void severalNodes() {
    assertEquals(
        "2 nodes blocked by non-interrupt pods (node-a, node-b). Waiting.",
        DrainTexts.barrier(new TreeSet<>(List.of("node-b", "node-a"))));
  }

  @Test
  @DisplayName("the message omits the names of twelve nodes")
  void manyNodes() {
    assertEquals(
        "12 nodes blocked by non-interrupt pods (list truncated; see controller logs). Waiting.",
        DrainTexts.barrier(new TreeSet<>(IntStream.range(0, 12).mapToObj(i -> "n" + i).toList())));
  }

  @Test
  @DisplayName("the condition names what blocks each node")
  void drainBlocked() {
    SortedMap<String, List<DrainBlocker>> blockers = new TreeMap<>();
    blockers.put(
        "node-a",
        List.of(
            new DrainBlocker(
                "default",
                "web-0",
                BlockReason.POD_DISRUPTION_BUDGET,
                "The disruption budget web-pdb needs 3 healthy pods and has 3 currently")));
    blockers.put("node-c", List.of(DrainBlocker.unmanaged(new PodRef("x", "bare", ""))));
    assertEquals("MultipleCauses", DrainTexts.reason(blockers));
    assertEquals(
        "2/5 nodes blocked draining (node-a, node-c); default/web-0 on node-a: The disruption budget"
            + " web-pdb needs 3 healthy pods and has 3 currently; x/bare on node-c: pod has no"
            + " managing controller",
        DrainTexts.blocked(blockers, 5));
    blockers.remove("node-c");
    assertEquals("PodDisruptionBudget", DrainTexts.reason(blockers));
  }

  @Test
  @DisplayName("at most ten pods are listed")
  void manyBlockers() {
    SortedMap<String, List<DrainBlocker>> blockers = new TreeMap<>();
    blockers.put(
        "n1",
        IntStream.range(0, 11)
            .mapToObj(i -> DrainBlocker.emptyDir(new PodRef("x", "p" + i, "")))
            .toList());
    String message = DrainTexts.blocked(blockers, 1);
    assertEquals(10, message.split("on n1: ", -1).length - 1);
    assertEquals(
        " (additional detail truncated; see controller logs)",
        message.substring(message.indexOf(" (additional")));
  }
}
