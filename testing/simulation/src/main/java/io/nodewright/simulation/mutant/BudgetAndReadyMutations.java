package io.nodewright.simulation.mutant;

import io.nodewright.engine.Decision;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.status.Condition;
import io.nodewright.engine.status.PublishedStatus;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Deliberate engine bugs that exceed the budget or report `Ready` too early.
final class BudgetAndReadyMutations {
  private BudgetAndReadyMutations() {}

  /// Makes a node with another controller's taint give up its budget slot, as an ignored node does.
  static FleetSnapshot freeingSlots(FleetSnapshot seen) {
    SortedMap<String, NodeView> nodes = new TreeMap<>(seen.nodes());
    nodes.replaceAll(
        (name, node) ->
            node.toBuilder()
                .name(name)
                .ignored(
                    node.ignored()
                        || node.taints().stream()
                            .anyMatch(taint -> taint.key().startsWith("example.com/")))
                .build());
    return Mutations.with(seen, nodes, seen.nodeWrights());
  }

  /// Reports `Ready` while config edits are still rolling out.
  static Decision readyByRecords(Decision decision) {
    return Mutations.with(
        decision,
        decision.nodes(),
        decision.own().stream()
            .map(action -> action instanceof Action.WriteStatus write ? ready(write) : action)
            .toList());
  }

  private static Action ready(Action.WriteStatus write) {
    PublishedStatus status = write.status();
    if (status.configUpdates().isEmpty()) {
      return write;
    }
    List<Condition> conditions =
        status.conditions().stream()
            .map(
                each ->
                    new Condition(
                        each.type(),
                        each.deprecatedTwin(),
                        each.holds() || each.type().equals("Ready"),
                        each.reason(),
                        each.message(),
                        each.observedGeneration(),
                        each.since()))
            .toList();
    return new Action.WriteStatus(
        write.seen(),
        RolloutMutations.copy(status, status.compartments(), conditions),
        write.urgent());
  }
}
