package io.nodewright.controller.maintenance;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.maintenance.PreflightNodes;
import io.nodewright.controller.port.HealthProbe;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Ref;
import io.nodewright.controller.port.Scheduler;
import io.nodewright.engine.maintenance.HealthFacts.PreflightResult;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Evaluates each policy's node checks on a sample of nodes that are in service, so that a check
/// that can never pass is reported before any node is disrupted. A failure blocks nothing, because
/// the rollout may be what makes the check pass.
final class NodeCheckPreflight {
  private static final int SAMPLE = 10;
  private static final Duration RETRY = Duration.ofMinutes(1);

  private final KubeApi api;
  private final Scheduler scheduler;
  private final HealthProbe probe;

  /// The latest result by policy UID. Needs no lock: only the [MaintenanceLoop] task uses it.
  private final Map<String, Result> results = new HashMap<>();

  /// @param at when the checks ran, on the monotonic clock
  private record Result(long generation, long at, PreflightResult trial) {}

  NodeCheckPreflight(KubeApi api, Scheduler scheduler, HealthProbe probe) {
    this.api = api;
    this.scheduler = scheduler;
    this.probe = probe;
  }

  /// Evaluates the checks of new and edited policies, and periodically retries those that have not
  /// passed.
  void run(FleetSnapshot snapshot) {
    Collection<MaintenancePolicyView> policies = snapshot.maintenancePolicies().values();
    results.keySet().retainAll(policies.stream().map(MaintenancePolicyView::uid).toList());
    for (MaintenancePolicyView policy : policies) {
      if (due(policy)) {
        results.put(
            policy.uid(),
            new Result(
                policy.generation(),
                scheduler.nanoTime(),
                trial(policy, sample(policy, snapshot))));
      }
    }
  }

  PreflightResult result(MaintenancePolicyView policy) {
    return Optional.ofNullable(results.get(policy.uid()))
        .map(Result::trial)
        .orElse(PreflightResult.NONE);
  }

  private boolean due(MaintenancePolicyView policy) {
    Result last = results.get(policy.uid());
    if (last == null || last.generation() != policy.generation()) {
      return true;
    }
    boolean passed = last.trial().tried() && last.trial().failure().isEmpty();
    return !passed && scheduler.nanoTime() - last.at() >= RETRY.toNanos();
  }

  private static List<String> sample(MaintenancePolicyView policy, FleetSnapshot snapshot) {
    return PreflightNodes.sample(
        policy.spec(), snapshot.nodes().values().stream().filter(NodeView::ready).toList(), SAMPLE);
  }

  private PreflightResult trial(MaintenancePolicyView policy, List<String> sample) {
    SortedMap<String, String> unproven = new TreeMap<>(policy.spec().nodeChecks());
    SortedMap<String, String> examples = new TreeMap<>();
    int tried = 0;
    for (String name : sample) {
      Node node = unproven.isEmpty() ? null : api.get(Ref.node(name)).orElse(null);
      if (node != null) {
        tried++;
        unproven
            .entrySet()
            .removeIf(
                check -> {
                  Optional<String> failure =
                      probe.evaluate(
                          check.getValue(), PreflightNodes.asChecked(policy.spec(), node));
                  failure.ifPresent(
                      text ->
                          examples.putIfAbsent(
                              check.getKey(),
                              PreflightNodes.shown(policy.spec(), name) + ": " + text));
                  return failure.isEmpty();
                });
      }
    }
    if (tried == 0 || unproven.isEmpty()) {
      return new PreflightResult(tried > 0, "");
    }
    return new PreflightResult(
        true,
        "check %s fails on all %d node(s) that were tried, such as %s. Unless the work makes it pass, the first node to return will hold its rollout"
            .formatted(unproven.firstKey(), tried, examples.get(unproven.firstKey())));
  }
}
