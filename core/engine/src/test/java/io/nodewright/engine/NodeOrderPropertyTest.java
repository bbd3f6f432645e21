package io.nodewright.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.rollout.CompartmentSpec;
import io.nodewright.engine.rollout.Compartments;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.rollout.Membership;
import io.nodewright.engine.rollout.Rollout;
import io.nodewright.engine.rollout.RolloutNode;
import io.nodewright.engine.rollout.RolloutNode.Outcome;
import io.nodewright.engine.rollout.RolloutStep;
import io.nodewright.engine.rollout.Strategy;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// A property test of `SKYHOOK_NODE_ORDER` and batch sizes over random rollouts, in which nodes
/// complete, fail, are blocked, join and leave.
class NodeOrderPropertyTest {

  @Test
  void numbersAreUniqueStableAndGaplessAndBatchesNeverTooLarge() {
    SeededInputs.check(
        300,
        seeded -> {
          long seed = seeded.random().nextLong();
          int population = seeded.between(1, 30);
          int kind = seeded.between(0, 3);
          int size = seeded.between(1, 5);
          Random random = new Random(seed);
          Compartments compartments = compartments(kind, size);
          SortedMap<String, RolloutNode> nodes = new TreeMap<>();
          for (int i = 0; i < population; i++) {
            nodes.put("n" + i, node(Outcome.NONE));
          }
          Membership membership =
              new Membership(new TreeMap<>(), 0, new TreeMap<>(), new TreeMap<>());
          SortedMap<String, Integer> held = new TreeMap<>();
          int next = 0;
          Instant now = Fixtures.START;
          for (int round = 0; round < 60; round++) {
            now = now.plusSeconds(random.nextInt(3));
            RolloutStep step = Rollout.step(membership, compartments, nodes, false, now);
            membership = step.membership();
            assertTrue(step.admitted().size() <= nodes.size());
            if (kind == 0) {
              assertTrue(step.admitted().size() <= size, "no strategy: never above the ceiling");
            }
            held.keySet().retainAll(membership.pickedAt().keySet());
            for (String member : membership.pickedAt().keySet()) {
              Integer before = held.get(member);
              if (before == null) {
                assertEquals(
                    next, membership.orderOf(member), "numbers are assigned by name, without gaps");
                held.put(member, next++);
              } else {
                assertEquals(before, membership.orderOf(member), "constant while it is a member");
              }
            }
            assertEquals(held.size(), new TreeSet<>(held.values()).size());
            assertEquals(next, membership.orderOffset() + membership.pickedAt().size());
            disturb(nodes, random, round);
          }
        });
  }

  /// Randomly changes the nodes' outcomes, and may remove or add a node.
  private static void disturb(SortedMap<String, RolloutNode> nodes, Random random, int round) {
    for (String name : List.copyOf(nodes.keySet())) {
      switch (random.nextInt(8)) {
        case 0, 1 -> nodes.put(name, node(Outcome.COMPLETE));
        case 2 -> nodes.put(name, node(Outcome.ERRORING));
        case 3 -> nodes.put(name, node(Outcome.BLOCKED));
        case 4 -> nodes.put(name, node(Outcome.NONE));
        default -> {}
      }
    }
    if (random.nextInt(4) == 0 && nodes.size() > 1) {
      nodes.remove(nodes.firstKey());
    }
    if (random.nextInt(4) == 0) {
      nodes.put("j" + round, node(Outcome.NONE));
    }
  }

  private static RolloutNode node(Outcome outcome) {
    return new RolloutNode(
        new TreeMap<>(),
        outcome,
        outcome == Outcome.NONE || outcome == Outcome.ERRORING,
        RolloutNode.Work.NONE);
  }

  private static Compartments compartments(int kind, int size) {
    Strategy.Thresholds limits = new Strategy.Thresholds(60, 3, 50);
    Strategy strategy =
        switch (kind) {
          case 0 -> new Strategy.None();
          case 1 -> new Strategy.Fixed(size, limits);
          case 2 -> new Strategy.Linear(size, 1, limits);
          default -> new Strategy.Exponential(size, 2, limits);
        };
    return new Compartments(
        new CompartmentSpec(
            CompartmentSpec.DEFAULT, LabelSelector.EVERYTHING, new Budget.Count(size), strategy),
        List.of());
  }
}
