package io.nodewright.cli.verify;

import io.nodewright.api.Keys;
import io.nodewright.api.legacy.MigrationHold;
import io.nodewright.cli.explain.Explanation;
import io.nodewright.cli.nodes.PublishedNodeStatus;
import io.nodewright.cli.verify.CheckResult.Outcome;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Works out why a node cannot be checked. The operator drops a request without storing a reason.
public final class DeclineReasons {
  private static final Set<Reason> HOLDS =
      EnumSet.of(
          Reason.TAINTED,
          Reason.TAINTED_AFTER_CHANGE,
          Reason.WAITS_FOR_ORDER,
          Reason.POLICY_MISSING,
          Reason.SPEC_UNUSABLE);
  private static final String UNEXPLAINED =
      "the operator dropped the request; the node may be changing, tainted or waiting for an earlier NodeWright";

  private DeclineReasons() {}

  /// Why none of the NodeWright's nodes can be checked.
  public static Optional<String> ofNodeWright(NodeWrightView view) {
    if (view.deleting()) {
      return Optional.of("the NodeWright is being deleted");
    }
    if (view.paused() || view.disabled()) {
      return Optional.of("the NodeWright is " + (view.paused() ? "paused" : "disabled"));
    }
    return view.specProblems().stream()
        .findFirst()
        .or(() -> MigrationHold.waitReason(view).map(Verdict::message));
  }

  /// Whether the NodeWright manages a node with these labels.
  public static boolean selects(NodeWrightView view, Map<String, String> labels) {
    return view.spec().nodeSelector().matches(labels)
        && labels.getOrDefault("kubernetes.io/os", "linux").equals("linux");
  }

  /// Why the node cannot be checked, if that follows from the node and the NodeWright alone.
  static Optional<String> ofNode(NodeWrightView view, Map<String, String> labels, NodeState state) {
    if (!selects(view, labels)) {
      return Optional.of("the NodeWright does not select the node");
    }
    if (Keys.ignored(labels)) {
      return Optional.of("the node has the ignore label");
    }
    if (!(state instanceof NodeState.Known known)) {
      return Optional.of("the node's state annotation cannot be parsed");
    }
    return known.entries().isEmpty()
        ? Optional.of("no package has run on the node")
        : ofNodeWright(view);
  }

  static Optional<String> ofWork(NodeWrightView view, NodeView node) {
    NodeRecord record = node.record(view.name());
    if (record.rollout().value().inspections().packages().values().stream()
        .anyMatch(each -> each.repairs().running())) {
      return Optional.of("a repair is running on the node");
    }
    if (!PublishedNodeStatus.complete(view, record.state())) {
      return Optional.of("not all packages have completed on the node");
    }
    return node.records().entrySet().stream()
        .filter(each -> each.getValue().cordons() || each.getValue().rollout().value().disrupting())
        .map(each -> "the node is cordoned for NodeWright " + each.getKey())
        .findFirst();
  }

  /// Fills in the reason of each declined result that has none, using the whole cluster's state.
  ///
  /// @param cluster called only if such a result exists; returns empty if the cluster cannot be
  ///   read
  public static List<CheckResult> explain(
      String nodeWright,
      List<CheckResult> results,
      Supplier<Optional<FleetSnapshot>> cluster,
      Instant now) {
    if (results.stream().noneMatch(DeclineReasons::unexplained)) {
      return results;
    }
    Map<String, String> holds =
        cluster
            .get()
            .filter(seen -> seen.nodeWrights().containsKey(nodeWright))
            .map(seen -> holds(nodeWright, seen, now))
            .orElse(Map.of());
    return results.stream()
        .map(
            each ->
                unexplained(each)
                    ? each.withMessage(holds.getOrDefault(each.node(), UNEXPLAINED))
                    : each)
        .toList();
  }

  private static boolean unexplained(CheckResult result) {
    return result.outcome() == Outcome.DECLINED && result.message().isEmpty();
  }

  /// Why each node is blocked, by node name. A complete node has no wait reason, so this runs the
  /// engine as if the NodeWright had never run on the nodes.
  private static Map<String, String> holds(String nodeWright, FleetSnapshot seen, Instant now) {
    return Explanation.asIfNew(nodeWright, seen, now).stream()
        .filter(each -> HOLDS.contains(each.reason()))
        .collect(Collectors.toMap(Verdict::node, Verdict::message, (first, _) -> first));
  }
}
