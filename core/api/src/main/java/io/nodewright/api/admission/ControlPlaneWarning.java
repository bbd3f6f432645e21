package io.nodewright.api.admission;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.maintenance.ControlPlane;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.rollout.CompartmentSpec;
import io.nodewright.engine.rollout.Compartments;
import io.nodewright.engine.rollout.Strategy;
import io.nodewright.engine.rollout.TaintTolerance;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightSpec;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.PolicyView;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/// Warns when a NodeWright could disrupt two control-plane nodes together, which can cost etcd its
/// quorum. Policies are looked up only if the NodeWright may work on two or more such nodes.
///
/// @param nodes all nodes in the cluster
/// @param deploymentPolicies looks up a DeploymentPolicy by name
public record ControlPlaneWarning(
    EngineSettings settings,
    Collection<NodeView> nodes,
    Supplier<Collection<MaintenancePolicyView>> maintenancePolicies,
    Function<String, Optional<PolicyView>> deploymentPolicies) {

  /// The fixed start of the warning's text.
  public static final String PREFIX = "two control-plane nodes could be disrupted together";

  /// The warning for this NodeWright, if it needs one.
  public Optional<String> of(NodeWrightView view) {
    NodeWrightSpec spec = view.spec();
    if (spec.packages().values().stream().noneMatch(each -> disrupts(view, each))) {
      return Optional.empty();
    }
    List<NodeView> selected =
        nodes.stream()
            .filter(node -> node.linux() && spec.nodeSelector().matches(node.labels()))
            .toList();
    List<String> exposed = exposed(spec, selected);
    if (exposed.size() < 2) {
      return Optional.empty();
    }
    if (spec.deploymentPolicy().isEmpty()) {
      return spec.budget().ceiling(selected.size()) < 2
          ? Optional.empty()
          : Optional.of(message(exposed, "set interruptionBudget.count to 1"));
    }
    return deploymentPolicies
        .apply(spec.deploymentPolicy())
        .filter(policy -> takesTwo(policy, selected, exposed))
        .map(_ -> message(exposed, "put them in one compartment with fixed batches of 1"));
  }

  private static String message(List<String> exposed, String alternative) {
    return "%s, which can cost etcd its quorum; select them with a MaintenancePolicy, or %s (nodes: %s)"
        .formatted(PREFIX, alternative, NodeNameSummary.of(exposed));
  }

  /// Whether the package may run an interrupt. A NodeWright that is being deleted only uninstalls.
  private static boolean disrupts(NodeWrightView view, PackageSpec spec) {
    boolean interrupts = spec.interrupt() instanceof Interrupt.Of;
    return view.deleting()
        ? interrupts && spec.uninstallEnabled()
        : interrupts || !spec.configInterrupts().isEmpty();
  }

  /// The control-plane nodes that the NodeWright may work on, except those in a MaintenancePolicy.
  private List<String> exposed(NodeWrightSpec spec, List<NodeView> selected) {
    TaintTolerance tolerance =
        new TaintTolerance(
            settings.runtimeRequiredTaint(),
            settings.legacyEnabled(),
            spec.additionalTolerations());
    List<NodeView> reachable =
        selected.stream()
            .filter(node -> ControlPlane.isMember(node.labels()) && !node.ignored())
            // Include NotReady nodes: the rollout reaches them once they recover.
            .filter(node -> tolerance.untolerated(node.taints(), true).isEmpty())
            .toList();
    Collection<MaintenancePolicyView> policies =
        reachable.size() < 2 ? List.of() : maintenancePolicies.get();
    return reachable.stream()
        .filter(
            node ->
                policies.stream()
                    .noneMatch(policy -> policy.spec().nodeSelector().matches(node.labels())))
        .map(NodeView::name)
        .sorted()
        .toList();
  }

  private static boolean takesTwo(
      PolicyView policy, List<NodeView> selected, List<String> exposed) {
    SortedMap<String, SortedMap<String, String>> labels = new TreeMap<>();
    selected.forEach(node -> labels.put(node.name(), node.labels()));
    Compartments compartments = new Compartments(policy.defaults(), policy.compartments());
    ByName<String> assigned = compartments.assign(labels, Collections.emptySortedMap());
    int together = 0; // compartments run in parallel
    for (CompartmentSpec each : compartments.byName().values()) {
      int members =
          (int) exposed.stream().filter(node -> each.name().equals(assigned.get(node))).count();
      int population = Collections.frequency(assigned.values(), each.name());
      together += Math.min(members, largestBatch(each, population));
    }
    return together >= 2;
  }

  /// The largest batch that the compartment can reach. A strategy overrides the budget, except that
  /// a budget of 0 allows no nodes at all.
  private static int largestBatch(CompartmentSpec compartment, int population) {
    if (compartment.budget().equals(new Budget.Count(0))) {
      return 0;
    }
    return switch (compartment.strategy()) {
      case Strategy.None _ -> compartment.budget().ceiling(population);
      case Strategy.Fixed(int size, _) -> size;
      case Strategy.Linear(int initial, int delta, _) -> delta > 0 ? population : initial;
      case Strategy.Exponential(int initial, int factor, _) -> factor > 1 ? population : initial;
    };
  }
}
