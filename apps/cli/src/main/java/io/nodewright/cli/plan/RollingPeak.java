package io.nodewright.cli.plan;

import io.nodewright.engine.maintenance.Guardrails;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightSpec;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The most nodes that `Rolling` rollouts can have down at once. The forecast's own count is too
/// low, because its nodes advance in lockstep, while real ones overlap until a budget is full.
final class RollingPeak {
  private RollingPeak() {}

  static int of(Collection<RolloutLog> rollouts, ClusterModel cluster) {
    Set<String> interrupted = new HashSet<>();
    int budgets = 0;
    for (RolloutLog log : rollouts) {
      NodeWrightSpec spec = log.nodeWright().spec();
      if (spec.rollout().scheduling().rolling()) {
        List<String> nodes = log.interruptedNodes().toList();
        int selected = cluster.nodes().selectedBy(log.nodeWright()).size();
        interrupted.addAll(nodes);
        budgets += Math.min(nodes.size(), spec.budget().ceiling(selected));
      }
    }
    return Math.min(budgets, allowedByPolicies(interrupted, cluster));
  }

  /// Each policy allows its `maxUnavailable`, and does not limit the nodes that it does not select.
  private static int allowedByPolicies(Set<String> interrupted, ClusterModel cluster) {
    Set<String> unlimited = new HashSet<>(interrupted);
    int strictest = interrupted.size();
    int sum = 0;
    for (MaintenancePolicyView policy : cluster.maintenance().all().values()) {
      Guardrails spec = policy.spec();
      List<String> selected =
          cluster.nodes().all().values().stream()
              .filter(node -> spec.nodeSelector().matches(node.labels()))
              .map(NodeView::name)
              .toList();
      int limited = (int) selected.stream().filter(interrupted::contains).count();
      int allowed = Math.min(limited, spec.maxUnavailable().ceiling(selected.size()));
      selected.forEach(unlimited::remove);
      sum += allowed;
      strictest = Math.min(strictest, allowed + interrupted.size() - limited);
    }
    return Math.min(strictest, sum + unlimited.size());
  }
}
