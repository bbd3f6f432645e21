package io.nodewright.engine;

import io.nodewright.engine.NodePlan.RolloutPlace;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.rollout.RolloutStep;
import io.nodewright.engine.status.Verdicts;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/// Plans the nodes in scope, each kind of them once, and takes up what an earlier pass planned for
/// a node on which nothing has changed.
final class NodePlans {

  private final Scope scope;
  private final RolloutStep step;
  private final ConfigGates gates;
  private final String held;
  private final Verdicts.Builder verdicts;
  private final List<PlannedNode> own = new ArrayList<>();
  private final ByName.Builder<KnownNode> toKeep = new ByName.Builder<>(0);
  private final ByName<NodePlan> all;

  /// Plans them.
  ///
  /// @param step what the rollout says
  /// @param held why the whole deletion is held; empty when it is not
  /// @param verdicts takes what is said of the nodes
  NodePlans(
      Scope scope, RolloutStep step, ConfigGates gates, String held, Verdicts.Builder verdicts) {
    this.scope = scope;
    this.step = step;
    this.gates = gates;
    this.held = held;
    this.verdicts = verdicts;
    this.all = plan();
  }

  private ByName<NodePlan> plan() {
    ByName<NodeCase> nodes = scope.alike();
    BitSet picked = nodes.placesOf(step.membership().pickedAt());
    RolloutPlace nowhere = new RolloutPlace(false, false, false, 0, held, Optional.empty());
    ByName.Builder<NodePlan> plans = new ByName.Builder<>(nodes);
    for (int i = 0; i < nodes.size(); i++) {
      String name = nodes.name(i);
      boolean member = nodes.value(i).member();
      boolean placed = member || picked.get(i) || !step.holds().isEmpty();
      plans.add(name, plan(i, placed ? place(name, member, picked.get(i)) : nowhere));
    }
    return plans.build();
  }

  /// The plan of each node in scope.
  ByName<NodePlan> all() {
    return all;
  }

  /// Those that were planned by themselves, by name.
  List<PlannedNode> own() {
    return own;
  }

  /// What a later pass may take up.
  ByName<KnownNode> toKeep() {
    return toKeep.build();
  }

  private RolloutPlace place(String node, boolean stored, boolean picked) {
    return new RolloutPlace(
        stored,
        // a stage starts only in a pass that sees the membership stored (05 §6.2)
        stored && picked && step.running().contains(node),
        picked && step.admitted().contains(node),
        picked ? step.membership().orderOf(node) : 0,
        held,
        Optional.ofNullable(step.compartmentOf().get(node)).map(step.holds()::get));
  }

  private NodePlan plan(int which, RolloutPlace place) {
    String name = scope.alike().name(which);
    Kind kind = scope.alike().value(which).kind();
    Optional<NodePlan> shared = kind == null ? Optional.empty() : kind.plan(place, gates);
    if (shared.isPresent()) {
      verdicts.addAll(name, shared.get().verdicts());
      return shared.get();
    }
    NodeCase node = scope.itself(which);
    KnownNode known = gates.idle() ? node.known() : null;
    if (known == null || !known.place().equals(place)) {
      known = KnownNode.of(node, place, NodePlan.of(node, place, gates));
    }
    NodePlan plan = known.plan();
    if (gates.idle() && KnownNode.keeps(node, plan)) {
      toKeep.add(name, known);
    }
    own.add(new PlannedNode(node, plan));
    verdicts.addAll(plan.verdicts());
    return plan;
  }
}
