package io.nodewright.simulation.mutant;

import io.nodewright.engine.Decision;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeActions;
import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import java.util.ArrayList;
import java.util.List;

/// Uncordons nodes that must stay cordoned.
record ReleaseMutations(Safeguards safeguards) {

  Decision decision(FleetSnapshot seen, Decision decision) {
    String nodeWright = decision.nodeWright();
    List<NodeActions> all = new ArrayList<>(decision.nodes());
    for (NodeView node : seen.nodes().values()) {
      if (node.record(nodeWright).cordons()
          && releases(node, nodeWright)
          && !seen.busyNodes().containsKey(node.name())
          && all.stream().noneMatch(each -> each.node().equals(node.name()))) {
        Action patch =
            new Action.PatchNode(node, nodeWright, List.of(new NodeEdit.ReleaseCordon(true)));
        all.add(new NodeActions(node.name(), true, List.of(patch)));
      }
    }
    return all.size() == decision.nodes().size()
        ? decision
        : Mutations.with(decision, all, decision.own());
  }

  private boolean releases(NodeView node, String nodeWright) {
    return (!safeguards.on(Safeguard.FAILED_NODE_KEPT)
            && NodeState.entriesOf(node.record(nodeWright).state()).values().stream()
                .anyMatch(entry -> entry.state() == StageState.ERRORING))
        || (!safeguards.on(Safeguard.IGNORED_NODE_KEPT) && node.ignored())
        || (!safeguards.on(Safeguard.QUARANTINE) && node.marks().quarantined());
  }
}
