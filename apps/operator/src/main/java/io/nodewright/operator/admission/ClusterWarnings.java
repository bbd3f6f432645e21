package io.nodewright.operator.admission;

import io.nodewright.api.admission.ControlPlaneWarning;
import io.nodewright.api.admission.GroupWarning;
import io.nodewright.api.internal.ReachWarnings;
import io.nodewright.api.maintenance.PolicyWarnings;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.maintenance.Guardrails;
import io.nodewright.engine.snapshot.NodeView;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/// Admission warnings that depend on the cluster's nodes. A warning is omitted if its lookup fails.
record ClusterWarnings(
    AdmissionContext context, LiveLookups lookUps, BestEffortLookups bestEffort) {

  List<String> ofNodeWright(NodeWright nodeWright) {
    ControlPlaneWarning rule =
        new ControlPlaneWarning(
            context.settings(),
            context.nodes().get(),
            lookUps::maintenancePolicies,
            lookUps::deploymentPolicy);
    Callable<Optional<String>> warning = () -> rule.of(NodeWrightViews.of(nodeWright));
    Callable<Optional<String>> reach =
        () ->
            ReachWarnings.of(
                NodeWrightViews.of(nodeWright), rule.nodes(), lookUps::maintenancePolicies);
    Callable<Optional<String>> groups =
        () -> GroupWarning.of(NodeWrightViews.of(nodeWright), rule.nodes());
    return found(List.of(warning, reach, groups, () -> leftBehind(nodeWright)));
  }

  List<String> ofDeletion(NodeWright nodeWright) {
    return found(List.of(() -> leftBehind(nodeWright)));
  }

  private Optional<String> leftBehind(NodeWright nodeWright) {
    return ReachWarnings.leftBehind(NodeWrightViews.of(nodeWright), context.nodes().get());
  }

  private List<String> found(List<Callable<Optional<String>>> rules) {
    return bestEffort.results(rules).stream().flatMap(Optional::stream).toList();
  }

  List<String> ofPolicy(Guardrails spec) {
    Collection<NodeView> nodes = context.nodes().get();
    return Stream.concat(
            PolicyWarnings.ofNodes(spec, nodes).stream(), checks().of(spec, nodes).stream())
        .toList();
  }

  /// The names of the policy's `node` checks that currently pass on at least one sampled node.
  Set<String> passingChecks(Guardrails spec) {
    return checks().passing(spec, context.nodes().get());
  }

  private NodeCheckWarnings checks() {
    return new NodeCheckWarnings(lookUps::node, context.probe(), bestEffort);
  }
}
