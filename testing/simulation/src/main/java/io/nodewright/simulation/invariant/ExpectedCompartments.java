package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.BatchStatus;
import io.nodewright.api.v1alpha1.Compartment;
import io.nodewright.api.v1alpha1.CompartmentStatus;
import io.nodewright.api.v1alpha1.DeploymentPolicy;
import io.nodewright.api.v1alpha1.DeploymentPolicySpec;
import io.nodewright.api.v1alpha1.ExponentialStrategy;
import io.nodewright.api.v1alpha1.InterruptionBudget;
import io.nodewright.api.v1alpha1.LinearStrategy;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.v1alpha1.PolicyBudget;
import io.nodewright.api.v1alpha1.PolicyStrategy;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.server.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A NodeWright's compartments and batch sizes, computed from the stored objects independently of
/// the engine.
final class ExpectedCompartments {

  static final String DEFAULT = "__default__";

  private final NodeWright of;
  private final NodeWright decidedOn;
  private final boolean unknown;
  private final Optional<DeploymentPolicySpec> policy;
  private final SortedMap<String, Compartment> named = new TreeMap<>();
  private final SortedMap<String, String> compartmentByNode = new TreeMap<>();

  /// @param of the NodeWright whose status is being checked
  /// @param decidedOn the NodeWright with its previous status, which has the batch memberships
  ExpectedCompartments(ClusterState state, NodeWright of, NodeWright decidedOn) {
    this.of = of;
    this.decidedOn = decidedOn;
    String name = NullDefaults.text(of.getSpec().deploymentPolicy());
    this.policy =
        name.isEmpty()
            ? Optional.empty()
            : state.server().get(Kind.DEPLOYMENT_POLICY, name).map(DeploymentPolicy::getSpec);
    this.unknown = policy.isEmpty() && !name.isEmpty();
    policy.ifPresent(
        spec ->
            NullDefaults.list(spec.compartments())
                .forEach(each -> named.put(NullDefaults.text(each.name()), each)));
    NodeWrightView view = state.nodeWrights().get(of.getMetadata().getName());
    if (view != null) {
      assign(state.selected(view));
    }
  }

  /// Whether the NodeWright refers to a DeploymentPolicy that does not exist.
  boolean unknown() {
    return unknown;
  }

  List<String> names() {
    return java.util.stream.Stream.concat(
            java.util.stream.Stream.of(DEFAULT), named.keySet().stream())
        .toList();
  }

  String of(String node) {
    return compartmentByNode.getOrDefault(node, DEFAULT);
  }

  /// Whether the policy gives the compartment no strategy, so it has no batches and never stops.
  boolean withoutStrategy(String compartment) {
    return policy.isPresent() && strategy(compartment) == null;
  }

  /// Whether all nodes may run at once, so that none waits for a batch to finish.
  boolean allAtOnce(int population) {
    return policy.isEmpty() && ceiling(DEFAULT, population) >= population;
  }

  /// How many consecutive failed batches stop a compartment; 0 for never.
  int failureThreshold(String compartment) {
    PolicyStrategy strategy = strategy(compartment);
    if (strategy == null) {
      return 0;
    }
    Integer threshold =
        strategy.fixed() != null
            ? strategy.fixed().failureThreshold()
            : strategy.linear() != null
                ? strategy.linear().failureThreshold()
                : strategy.exponential() != null ? strategy.exponential().failureThreshold() : null;
    return threshold == null ? 0 : threshold;
  }

  /// The most nodes that may join the next batch.
  ///
  /// @param population the number of nodes in the compartment
  /// @param unprocessed how many of them are certainly neither complete nor failed
  int size(String compartment, int population, int unprocessed) {
    PolicyStrategy strategy = strategy(compartment);
    if (strategy == null) {
      return Math.max(1, ceiling(compartment, population));
    }
    CompartmentStatus status =
        of.getStatus() == null
            ? null
            : NullDefaults.map(of.getStatus().compartmentStatuses()).get(compartment);
    BatchStatus batch = status == null ? null : status.batchState();
    int last = batch == null ? 0 : number(batch.lastBatchSize(), 0);
    boolean failed = batch != null && NullDefaults.flag(batch.lastBatchFailed(), false);
    int progress = population == 0 ? 100 : (population - unprocessed) * 100 / population;
    if (strategy.fixed() != null) {
      return number(strategy.fixed().initialBatch(), 1);
    }
    if (strategy.linear() != null) {
      LinearStrategy linear = strategy.linear();
      int delta = number(linear.delta(), 1);
      return last == 0
          ? number(linear.initialBatch(), 1)
          : failed && progress < number(linear.safetyLimit(), 50)
              ? Math.max(1, last - delta)
              : last + delta;
    }
    if (strategy.exponential() != null) {
      ExponentialStrategy growing = strategy.exponential();
      int factor = number(growing.growthFactor(), 2);
      return last == 0
          ? number(growing.initialBatch(), 1)
          : failed && progress < number(growing.safetyLimit(), 50)
              ? Math.max(1, last / factor)
              : Math.max(1, Math.min(last * factor, population));
    }
    return Math.max(1, ceiling(compartment, population));
  }

  private void assign(List<Node> nodes) {
    SortedMap<String, Integer> ceilings = new TreeMap<>();
    named.forEach(
        (name, each) ->
            ceilings.put(
                name,
                ceiling(name, (int) nodes.stream().filter(node -> matches(each, node)).count())));
    List<Compartment> ranked =
        named.values().stream()
            .sorted(
                Comparator.comparingInt((Compartment each) -> risk(each.strategy()))
                    .thenComparingInt(each -> ceilings.getOrDefault(each.name(), 0))
                    .thenComparing(each -> NullDefaults.text(each.name())))
            .toList();
    for (Node node : nodes) {
      String name = node.getMetadata().getName();
      compartmentByNode.put(
          name,
          batchOf(name)
              .or(
                  () ->
                      ranked.stream()
                          .filter(each -> matches(each, node))
                          .map(each -> NullDefaults.text(each.name()))
                          .findFirst())
              .orElse(DEFAULT));
    }
  }

  /// A batch member keeps its compartment until the batch ends, even if it is relabelled.
  private Optional<String> batchOf(String node) {
    return decidedOn.getStatus() == null
        ? Optional.empty()
        : NullDefaults.map(decidedOn.getStatus().compartmentStatuses()).entrySet().stream()
            .filter(each -> each.getKey().equals(DEFAULT) || named.containsKey(each.getKey()))
            .filter(each -> !withoutStrategy(each.getKey()))
            .filter(
                each ->
                    each.getValue().batchState() != null
                        && NullDefaults.list(each.getValue().batchState().currentBatchNodes())
                            .contains(node))
            .map(Map.Entry::getKey)
            .findFirst();
  }

  /// Scenarios use only `matchLabels`.
  private static boolean matches(Compartment compartment, Node node) {
    LabelSelector selector = compartment.selector();
    return selector != null
        && NullDefaults.map(node.getMetadata().getLabels())
            .entrySet()
            .containsAll(NullDefaults.map(selector.getMatchLabels()).entrySet());
  }

  private static int risk(@Nullable PolicyStrategy strategy) {
    if (strategy == null) {
      return 3;
    }
    return strategy.fixed() != null
        ? 0
        : strategy.linear() != null ? 1 : strategy.exponential() != null ? 2 : 3;
  }

  private int ceiling(String compartment, int population) {
    if (policy.isEmpty()) {
      InterruptionBudget budget = of.getSpec().interruptionBudget();
      return budget == null ? population : ceiling(budget.count(), budget.percent(), population);
    }
    PolicyBudget budget =
        named.containsKey(compartment)
            ? named.get(compartment).budget()
            : policy.get().defaults() == null ? null : policy.get().defaults().budget();
    return budget == null ? population : ceiling(budget.count(), budget.percent(), population);
  }

  private static int ceiling(@Nullable Integer count, @Nullable Integer percent, int population) {
    if (count != null) {
      return count;
    }
    return percent == null
        ? population
        : population == 0 ? 0 : Math.max(1, population * percent / 100);
  }

  private @Nullable PolicyStrategy strategy(String compartment) {
    return policy.isEmpty()
        ? null
        : named.containsKey(compartment)
            ? named.get(compartment).strategy()
            : policy.get().defaults() == null ? null : policy.get().defaults().strategy();
  }

  private static int number(@Nullable Integer value, int otherwise) {
    return value == null ? otherwise : value;
  }
}
