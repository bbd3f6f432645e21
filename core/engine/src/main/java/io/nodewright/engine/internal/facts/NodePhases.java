package io.nodewright.engine.internal.facts;

import io.nodewright.engine.internal.shared.NodePhase;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.StageState;
import java.util.Map;

/// Derives a node's [NodePhase] from its records and Jobs.
public final class NodePhases {
  private NodePhases() {}

  /// The phase of a selected node.
  ///
  /// @param entries the package records after this reconcile
  /// @param ended whether no stage is left to run after this reconcile
  public static NodePhase ofSelected(
      NodeContext node, Map<PackageRef, PackageRecord> entries, boolean ended) {
    if (!DisruptiveWork.needsCordon(node)) {
      return NodePhase.IN_SERVICE;
    }
    // No stage has run under the cordon of a refused start, so it has nothing to check.
    boolean refused = RefusedStarts.recorded(node);
    boolean awaitsChecks = node.health().keepsCordon() && !refused;
    if (ended && !awaitsChecks) {
      return NodePhase.FINISHED;
    }
    if (node.cordon().takenBack()) {
      return NodePhase.TAKEN_BACK;
    }
    if (ended) {
      return NodePhase.VERIFYING;
    }
    if (!awaitsChecks && (refused || !DisruptiveWork.begun(node))) {
      return NodePhase.DRAINING;
    }
    return leftErroring(node, entries) ? NodePhase.FAILED : NodePhase.CHANGING;
  }

  /// The phase of a node on which no further stage starts.
  public static NodePhase ofDeselected(NodeContext node, Map<PackageRef, PackageRecord> entries) {
    NodePhase phase = ofSelected(node, entries, false);
    if (node.unfinishedJob()) {
      return phase;
    }
    // The checks still count, because a hardware failure may have removed the selector's label.
    boolean awaitsChecks = node.health().keepsCordon();
    return switch (phase) {
      case IN_SERVICE, TAKEN_BACK, VERIFYING, FINISHED -> phase;
      case DRAINING -> NodePhase.FINISHED;
      case CHANGING -> awaitsChecks ? NodePhase.VERIFYING : NodePhase.FINISHED;
      case FAILED -> awaitsChecks ? NodePhase.VERIFYING : NodePhase.FAILED;
    };
  }

  /// Unlike [FailedStages], this outlasts the failed Job and an edit, neither of which repairs a
  /// host.
  private static boolean leftErroring(NodeContext node, Map<PackageRef, PackageRecord> entries) {
    return !node.unfinishedJob()
        && entries.values().stream()
            .filter(entry -> entry.state() == StageState.ERRORING)
            .map(entry -> entry.ref().name())
            .anyMatch(
                name ->
                    node.packages().containsKey(name)
                        || node.rollout().history().last().mayHaveStarted(name));
  }
}
