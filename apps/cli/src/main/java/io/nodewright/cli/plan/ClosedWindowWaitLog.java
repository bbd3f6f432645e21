package io.nodewright.cli.plan;

import io.nodewright.api.value.Times;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.maintenance.Window;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.status.Verdict;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The MaintenancePolicies whose closed windows made a NodeWright wait during a forecast.
final class ClosedWindowWaitLog {
  private final ClusterModel cluster;
  private final Map<String, Set<String>> nodeWrightsByPolicy = new HashMap<>();

  ClosedWindowWaitLog(ClusterModel cluster) {
    this.cluster = cluster;
  }

  /// Records every policy that selects a waiting node and has no open window. The wait reason
  /// itself names only the first such policy.
  void add(String nodeWright, Collection<Verdict> waits, Instant now) {
    List<NodeView> held =
        waits.stream()
            .filter(wait -> wait.reason() == Verdict.Reason.MAINTENANCE_WINDOW)
            .flatMap(wait -> Stream.ofNullable(cluster.nodes().visible().get(wait.node())))
            .toList();
    for (MaintenancePolicyView policy : cluster.maintenance().all().values()) {
      if (held.stream().anyMatch(node -> policy.spec().nodeSelector().matches(node.labels()))
          && !policy.override().activeAt(now)
          && !Window.stateOf(policy.spec().windows(), now).open()) {
        nodeWrightsByPolicy.computeIfAbsent(policy.name(), _ -> new HashSet<>()).add(nodeWright);
      }
    }
  }

  /// The next window openings of each policy that delayed these NodeWrights, in name order.
  List<Plan.NextWindows> of(List<String> nodeWrights, Instant now) {
    return cluster.maintenance().all().values().stream()
        .filter(
            policy ->
                nodeWrights.stream()
                    .anyMatch(nodeWrightsByPolicy.getOrDefault(policy.name(), Set.of())::contains))
        .map(
            policy ->
                new Plan.NextWindows(
                    policy.name(),
                    Window.nextOpenings(policy.spec().windows(), now).stream()
                        .map(Times::text)
                        .toList()))
        .toList();
  }
}
