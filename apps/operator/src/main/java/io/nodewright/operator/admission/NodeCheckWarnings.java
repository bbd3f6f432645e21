package io.nodewright.operator.admission;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.maintenance.PreflightNodes;
import io.nodewright.controller.port.HealthProbe;
import io.nodewright.engine.maintenance.Guardrails;
import io.nodewright.engine.snapshot.NodeView;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Tries a MaintenancePolicy's `node` health checks on a sample of its nodes. A check that fails on
/// all of them is often a mistake, and would make nodes count against `maxUnavailable` forever.
///
/// @param liveNode reads a full Node, because the cache keeps too few fields for a check
record NodeCheckWarnings(
    Function<String, Optional<Node>> liveNode, HealthProbe probe, BestEffortLookups lookups) {
  private static final int SAMPLE_SIZE = 5;

  /// @param failures why each check failed, keyed by check name
  private record NodeResult(String node, Map<String, String> failures) {}

  /// One warning for each check that fails on every sampled node.
  ///
  /// @param nodes all nodes in the cluster
  List<String> of(Guardrails spec, Collection<NodeView> nodes) {
    List<NodeResult> results = results(spec, nodes);
    if (results.isEmpty()) {
      return List.of();
    }
    return spec.nodeChecks().keySet().stream()
        .filter(check -> !passesOnAny(check, results))
        .map(check -> message(check, results))
        .toList();
  }

  /// The checks that pass on a sampled node.
  Set<String> passing(Guardrails spec, Collection<NodeView> nodes) {
    List<NodeResult> results = results(spec, nodes);
    return spec.nodeChecks().keySet().stream()
        .filter(check -> passesOnAny(check, results))
        .collect(Collectors.toSet());
  }

  private static boolean passesOnAny(String check, List<NodeResult> results) {
    return results.stream().anyMatch(each -> !each.failures().containsKey(check));
  }

  private List<NodeResult> results(Guardrails spec, Collection<NodeView> nodes) {
    if (spec.nodeChecks().isEmpty()) {
      return List.of();
    }
    List<Callable<Optional<NodeResult>>> reads =
        PreflightNodes.sample(spec, nodes, SAMPLE_SIZE).stream()
            .<Callable<Optional<NodeResult>>>map(
                name -> () -> liveNode.apply(name).map(node -> evaluate(spec, node)))
            .toList();
    return lookups.results(reads).stream().flatMap(Optional::stream).toList();
  }

  private NodeResult evaluate(Guardrails spec, Node node) {
    Map<String, String> failures = new HashMap<>();
    spec.nodeChecks()
        .forEach(
            (check, expression) ->
                probe
                    .evaluate(expression, PreflightNodes.asChecked(spec, node))
                    .ifPresent(why -> failures.put(check, why)));
    return new NodeResult(PreflightNodes.shown(spec, node.getMetadata().getName()), failures);
  }

  private static String message(String check, List<NodeResult> results) {
    NodeResult first = results.getFirst();
    return "spec.healthChecks[name=%s].node: fails on %d of %d sampled nodes (%s: %s); a node is not complete until it passes, so correct the check unless the rollout makes it pass"
        .formatted(check, results.size(), results.size(), first.node(), first.failures().get(check))
        // The API server drops a warning that contains a control character.
        .replaceAll("\\p{Cc}", " ");
  }
}
