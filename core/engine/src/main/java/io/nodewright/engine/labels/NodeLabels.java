package io.nodewright.engine.labels;

import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.gate.RuntimeTaint;
import io.nodewright.engine.internal.shared.NodeCordon;
import io.nodewright.engine.lifecycle.PackageProgress;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Status;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The labels that sum up all NodeWrights on a node, for other controllers to act on.
public final class NodeLabels {
  private static final String PREFIX = "nodewright.nvidia.com/";

  /// The node's status across the enabled NodeWrights that select it.
  public static final String STATUS = PREFIX + "status";

  /// Set when [#STATUS] is first `complete`, and never removed.
  public static final String BOOTSTRAPPED = PREFIX + "bootstrapped";

  /// The label that makes the chart's DaemonSet run an operator replica on the node.
  public static final String OPERATOR_FALLBACK = PREFIX + "operator-fallback";

  private static final List<Status> PRECEDENCE =
      List.of(
          Status.ERRORING,
          Status.BLOCKED,
          Status.IN_PROGRESS,
          Status.PAUSED,
          Status.WAITING,
          Status.UNKNOWN,
          Status.COMPLETE);

  private NodeLabels() {}

  /// The edit that brings [#STATUS] and [#BOOTSTRAPPED] up to date; empty if they are.
  ///
  /// @param changing statuses that the same patch sets, by NodeWright
  public static Optional<NodeEdit.Relabel> summary(
      FleetSnapshot snapshot, NodeView node, Map<String, Status> changing, Instant now) {
    // Don't label a node that no NodeWright has written to yet, for example because a migration
    // from Skyhook is on hold.
    if (changing.isEmpty() && node.records().isEmpty() && !node.labels().containsKey(STATUS)) {
      return Optional.empty();
    }
    SortedMap<String, String> labels = new TreeMap<>();
    Optional<Status> status = status(snapshot, node, changing);
    String word = status.map(Status::word).orElse(NodeRecord.ABSENT);
    if (!word.equals(node.labels().getOrDefault(STATUS, NodeRecord.ABSENT))) {
      labels.put(STATUS, word);
    }
    if (status.equals(Optional.of(Status.COMPLETE))
        && !"true".equals(node.labels().get(BOOTSTRAPPED))
        && !awaitsTaintRemoval(snapshot, node)
        && snapshot.nodeWrights().values().stream().noneMatch(each -> wouldLose(each, node))) {
      labels.put(BOOTSTRAPPED, "true");
    }
    return labels.isEmpty() ? Optional.empty() : Optional.of(new NodeEdit.Relabel(labels, now));
  }

  /// The node's status; empty if no enabled NodeWright selects it.
  static Optional<Status> status(
      FleetSnapshot snapshot, NodeView node, Map<String, Status> changing) {
    return snapshot.nodeWrights().values().stream()
        .filter(each -> selects(each, node) && !selectsByStatus(each.spec().nodeSelector()))
        .flatMap(each -> statusOf(each, node, changing).stream())
        .min(Comparator.comparingInt(PRECEDENCE::indexOf));
  }

  /// Whether the selector uses [#STATUS]. A NodeWright with such a selector is left out of that
  /// label. Otherwise its own work would change the label and deselect the node, in an endless
  /// loop.
  public static boolean selectsByStatus(LabelSelector selector) {
    return selector.uses(STATUS);
  }

  /// Whether [#BOOTSTRAPPED] must wait until the runtime-required taint is removed. If a
  /// NodeWright's selector excludes nodes with that label, setting it earlier would deselect the
  /// node before `runtimeRequiredCordonAfter` takes effect.
  private static boolean awaitsTaintRemoval(FleetSnapshot snapshot, NodeView node) {
    RuntimeTaint taint =
        new RuntimeTaint(
            snapshot.settings().runtimeRequiredTaint(), snapshot.settings().legacyEnabled());
    return !taint.recognised(node.taints()).isEmpty()
        && snapshot.nodeWrights().values().stream()
            .anyMatch(
                each -> each.spec().runtimeRequired() && !each.disabled() && selects(each, node));
  }

  /// Whether [#BOOTSTRAPPED] would take the node from a disabled NodeWright that has yet to run.
  private static boolean wouldLose(NodeWrightView nodeWright, NodeView node) {
    if (!nodeWright.disabled() || nodeWright.deleting() || !selects(nodeWright, node)) {
      return false;
    }
    Map<String, String> labeled = new TreeMap<>(node.labels());
    labeled.put(BOOTSTRAPPED, "true");
    return !nodeWright.spec().nodeSelector().matches(labeled)
        && !PackageProgress.nodeComplete(
            node.record(nodeWright.name()).state(), nodeWright.spec().packages(), false, Map.of());
  }

  private static boolean selects(NodeWrightView nodeWright, NodeView node) {
    return node.linux() && nodeWright.spec().nodeSelector().matches(node.labels());
  }

  private static Optional<Status> statusOf(
      NodeWrightView nodeWright, NodeView node, Map<String, Status> changing) {
    if (nodeWright.disabled()) {
      // A disabled NodeWright counts only if it was stopped midway and left the node cordoned.
      return NodeCordon.of(node, nodeWright.name()).held()
          ? Optional.of(Status.BLOCKED)
          : Optional.empty();
    }
    Optional<Status> reported =
        Optional.ofNullable(changing.get(nodeWright.name()))
            .or(() -> Status.of(node.record(nodeWright.name()).statusText()))
            .filter(status -> status != Status.DISABLED);
    // A missing status counts as `waiting`, unless a NodeWright being deleted has removed it.
    return nodeWright.deleting() ? reported : reported.or(() -> Optional.of(Status.WAITING));
  }
}
