package io.nodewright.engine.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.engine.names.ByName;
import io.nodewright.engine.rollout.Disruption.Cordon;
import java.util.BitSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CompartmentBudgetTest {

  private static final Disruption WANTS_CORDON = new Disruption(Cordon.WANTED, false);
  private static final Disruption RUNS_AND_WANTS_CORDON = new Disruption(Cordon.WANTED, true);
  private static final Disruption CORDONED = new Disruption(Cordon.HELD, false);

  /// Requests a slot for each node in turn, from a budget of two, and returns which nodes may run.
  private static List<Boolean> claims(Disruption... nodes) {
    SortedMap<String, RolloutNode> scope = new TreeMap<>();
    for (Disruption each : nodes) {
      scope.put(
          "n" + scope.size(),
          new RolloutNode(
              new TreeMap<>(), RolloutNode.Outcome.NONE, true, RolloutNode.Work.NONE, each));
    }
    BitSet all = new BitSet();
    all.set(0, nodes.length);
    var budget = new CompartmentBudget(ByName.copyOf(scope), all, List.of(), false);
    return IntStream.range(0, nodes.length).mapToObj(node -> budget.claim(node, 2)).toList();
  }

  @Test
  void idleMembersGetNoMoreSlotsThanTheLimit() {
    assertEquals(
        List.of(true, true, false), claims(Disruption.NONE, Disruption.NONE, Disruption.NONE));
    assertEquals(List.of(true, false, true), claims(WANTS_CORDON, WANTS_CORDON, CORDONED));
  }

  @Test
  void runningMembersGetNoMoreCordonsThanTheLimit() {
    assertEquals(
        List.of(true, true, false),
        claims(RUNS_AND_WANTS_CORDON, RUNS_AND_WANTS_CORDON, RUNS_AND_WANTS_CORDON));
    assertEquals(
        List.of(true, false, true), claims(RUNS_AND_WANTS_CORDON, RUNS_AND_WANTS_CORDON, CORDONED));
  }

  @Test
  void cordonedMembersFinishEvenAboveTheLimit() {
    assertEquals(List.of(true, true, true), claims(CORDONED, CORDONED, CORDONED));
  }
}
