package io.nodewright.engine.drain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nodewright.engine.SeededInputs;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// When a NodeWright cordons a node, shares an existing cordon, and releases it.
class CordonTest {

  private static final boolean SCHEDULABLE = false;
  private static final boolean CORDONED = true;
  private static final boolean NOT_OURS = false;
  private static final boolean OURS = true;

  @ParameterizedTest(name = "{0}")
  @MethodSource("steps")
  void cordon(String title, CordonFacts node, CordonStep expected, boolean mayDrain) {
    assertEquals(expected, CordonStep.of(node));
    assertEquals(mayDrain, expected.holds());
  }

  static Stream<Arguments> steps() {
    return Stream.of(
        arguments(
            "a schedulable node is cordoned, and not drained in the same reconcile",
            node(SCHEDULABLE, NOT_OURS, false),
            new CordonStep.Cordon(),
            false),
        arguments(
            "a schedulable node is cordoned even if it has another NodeWright's cordon annotation",
            node(SCHEDULABLE, NOT_OURS, true, "nw2"),
            new CordonStep.Cordon(),
            false),
        arguments(
            "a node that somebody uncordoned is cordoned again",
            node(SCHEDULABLE, OURS, false),
            new CordonStep.Cordon(),
            false),
        arguments(
            "a node that this NodeWright has cordoned may be drained",
            node(CORDONED, OURS, false),
            new CordonStep.Own(),
            true),
        arguments(
            "another NodeWright's cordon is joined before the drain",
            node(CORDONED, NOT_OURS, false, "nw2"),
            new CordonStep.Join(),
            false),
        arguments(
            "a persistent cordon is joined before the drain",
            node(CORDONED, NOT_OURS, true),
            new CordonStep.Join(),
            false),
        arguments(
            "a node that someone else cordoned may be drained without a write",
            node(CORDONED, NOT_OURS, false),
            new CordonStep.Foreign(),
            true));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("releases")
  void release(String title, CordonFacts node, CordonRelease expected, String note) {
    CordonRelease release = CordonRelease.of(node);
    assertEquals(expected, release);
    assertEquals(note, DrainTexts.released("nw1", release));
  }

  static Stream<Arguments> releases() {
    return Stream.of(
        arguments(
            "the node stays cordoned while another NodeWright holds the cordon",
            node(CORDONED, OURS, false, "nw2"),
            new CordonRelease.Leave(List.of("cordon_nw2")),
            "[nw1] cordon released, still held by cordon_nw2"),
        arguments(
            "the last holder makes the node schedulable",
            node(CORDONED, OURS, false),
            new CordonRelease.Uncordon(),
            "[nw1] uncordoned"),
        arguments(
            "the persistent cordon stays",
            node(CORDONED, OURS, true),
            new CordonRelease.Leave(List.of("runtimeRequiredCordon")),
            "[nw1] cordon released, still held by runtimeRequiredCordon"),
        arguments(
            "someone else's cordon is never lifted",
            node(CORDONED, NOT_OURS, false),
            new CordonRelease.Nothing(),
            ""),
        arguments(
            "a cordon that only other NodeWrights hold is not lifted",
            node(CORDONED, NOT_OURS, false, "nw2"),
            new CordonRelease.Nothing(),
            ""));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("persistent")
  void persistentCordon(String title, CordonFacts node, boolean asked, PersistentCordon expected) {
    assertEquals(expected, PersistentCordon.of(node, asked));
  }

  static Stream<Arguments> persistent() {
    return Stream.of(
        arguments(
            "a persistent cordon is placed when it is requested",
            node(SCHEDULABLE, NOT_OURS, false),
            true,
            new PersistentCordon.Place()),
        arguments(
            "no persistent cordon is placed unless it is requested",
            node(SCHEDULABLE, NOT_OURS, false),
            false,
            new PersistentCordon.Nothing()),
        arguments(
            "after a manual uncordon the annotation is removed and the node stays schedulable",
            node(SCHEDULABLE, NOT_OURS, true),
            false,
            new PersistentCordon.Unmark()),
        arguments(
            "the annotation stays while the node is unschedulable",
            node(CORDONED, OURS, true),
            false,
            new PersistentCordon.Nothing()));
  }

  @Test
  void neverUncordonedWhileAnotherHolds() {
    SeededInputs.check(
        1000,
        seeded -> {
          boolean unschedulable = seeded.random().nextBoolean();
          boolean own = seeded.random().nextBoolean();
          boolean persistent = seeded.random().nextBoolean();
          List<String> others = seeded.list(0, 3, () -> seeded.word("abc"));
          CordonFacts node = new CordonFacts(unschedulable, own, new TreeSet<>(others), persistent);
          if (!own || persistent || !others.isEmpty()) {
            switch (CordonRelease.of(node)) {
              case CordonRelease.Uncordon _ -> throw new AssertionError("uncordoned: " + node);
              case CordonRelease.Nothing _, CordonRelease.Leave _ -> {}
            }
          } else {
            assertInstanceOf(CordonRelease.Uncordon.class, CordonRelease.of(node));
          }
        });
  }

  @Test
  void noDrainUnlessTheCordonIsStored() {
    SeededInputs.check(
        1000,
        seeded -> {
          boolean unschedulable = seeded.random().nextBoolean();
          boolean own = seeded.random().nextBoolean();
          boolean persistent = seeded.random().nextBoolean();
          CordonFacts node = new CordonFacts(unschedulable, own, new TreeSet<>(), persistent);
          boolean stored = unschedulable && (own || !persistent);
          assertEquals(stored, CordonStep.of(node).holds());
        });
  }

  private static CordonFacts node(
      boolean unschedulable, boolean own, boolean persistent, String... others) {
    return new CordonFacts(unschedulable, own, new TreeSet<>(List.of(others)), persistent);
  }
}
