package io.nodewright.simulation.scenario;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Toleration;
import io.nodewright.api.v1alpha1.DeploymentPolicy;
import io.nodewright.api.v1alpha1.DeploymentPolicyOptions;
import io.nodewright.api.v1alpha1.DeploymentPolicySpec;
import io.nodewright.api.v1alpha1.InterruptionBudget;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.v1alpha1.NodeWrightSpec;
import io.nodewright.simulation.random.SeededRandom;
import io.nodewright.simulation.scenario.Scenario.NodePlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Adds DeploymentPolicies with compartments, more nodes, priorities and the runtime-required taint
/// to a scenario, and also the related [RolloutDisturbances].
final class RolloutGenerator {

  /// The names of the scenario's DeploymentPolicies.
  static final List<String> POLICIES = List.of(FleetGenerator.POLICY, "bold");

  private static final int MAX_NODES = 5;
  private static final int MAX_TINY_NODES = 3;

  private final SeededRandom random;
  private final Scenario of;

  RolloutGenerator(SeededRandom random, Scenario of) {
    this.random = random;
    this.of = of;
  }

  Scenario scenario() {
    Scenario plain =
        new Scenario(
            of.seed(),
            of.settings(),
            nodes(),
            policies(),
            nodeWrights(),
            of.workloads(),
            of.disturbances(),
            of.faultsEnd(),
            of.maintenance());
    List<Disturbance> all = new ArrayList<>(of.disturbances());
    int next = Disturbance.nextId(all);
    all.addAll(new RolloutDisturbances(random.part("troubles"), plain, next).all());
    all.sort(Comparator.comparing(Disturbance::from).thenComparingInt(Disturbance::id));
    return plain.with(all);
  }

  /// Adds nodes to a small cluster, so that some have to wait for a later batch.
  private List<NodePlan> nodes() {
    List<NodePlan> all = new ArrayList<>(of.nodes());
    int most = tiny() ? MAX_TINY_NODES : MAX_NODES;
    int more = Math.min(random.roll(4, "more nodes"), Math.max(0, most - all.size()));
    for (int i = 0; i < more; i++) {
      all.add(new NodePlan("m" + i, random.roll(2, "zone", i) == 0 ? "east" : "west"));
    }
    return all;
  }

  /// Whether the scenario is tiny, and should stay cheap to run.
  private boolean tiny() {
    return of.nodes().size() < 3 && of.nodeWrights().size() == 1;
  }

  private List<DeploymentPolicy> policies() {
    PolicyGenerator maker = new PolicyGenerator(random.part("policies"));
    return POLICIES.stream().map(name -> policy(name, maker.spec(name))).toList();
  }

  private static DeploymentPolicy policy(String name, DeploymentPolicySpec spec) {
    DeploymentPolicy policy = new DeploymentPolicy();
    policy.setMetadata(new ObjectMetaBuilder().withName(name).build());
    policy.setSpec(spec);
    return policy;
  }

  /// Gives each NodeWright random rollout settings. If there is only one, often adds a second.
  private List<NodeWright> nodeWrights() {
    List<NodeWright> all = new ArrayList<>(of.nodeWrights());
    if (all.size() == 1 && random.roll(3, "another") < (tiny() ? 1 : 2)) {
      NodeWrightSpec first = all.getFirst().getSpec();
      all.add(
          named(
              random.roll(2, "before") == 0 ? "aaron" : "zeta",
              NodeWrightSpecs.withPackages(
                  first,
                  packages ->
                      new TreeMap<>(packages).headMap(packages.keySet().iterator().next(), true))));
    }
    return all.stream().map(this::rolledOut).toList();
  }

  private static NodeWright named(String name, NodeWrightSpec spec) {
    NodeWright nodeWright = new NodeWright();
    nodeWright.setMetadata(new ObjectMetaBuilder().withName(name).build());
    nodeWright.setSpec(spec);
    return nodeWright;
  }

  private NodeWright rolledOut(NodeWright from) {
    String name = from.getMetadata().getName();
    NodeWrightSpec spec = from.getSpec();
    int batches = random.roll(5, "batches", name);
    if (batches < 3) {
      spec =
          NodeWrightSpecs.withRollout(
              spec,
              null,
              random.pick(POLICIES, "policy", name),
              options(name)); // the most common case
    } else if (batches == 3) {
      spec =
          NodeWrightSpecs.withRollout(
              spec, new InterruptionBudget(null, 1 + random.roll(2, "count", name)), "", null);
    }
    spec =
        NodeWrightSpecs.withOrder(
            spec,
            List.of(200, 100, 50).get(random.roll(3, "priority", name)),
            random.roll(3, "all", name) == 0 ? "all" : "node");
    boolean required = random.roll(2, "required", name) == 0;
    spec =
        NodeWrightSpecs.withRuntimeRequired(
            spec,
            random.roll(5, "tolerates", name) == 0 ? List.of(maintenance()) : null,
            required,
            required && random.roll(2, "auto-taint", name) == 0,
            required && random.roll(4, "cordon after", name) == 0);
    return named(name, spec);
  }

  private @Nullable DeploymentPolicyOptions options(String name) {
    return switch (random.roll(4, "options", name)) {
      case 0 -> new DeploymentPolicyOptions(true);
      case 1 -> new DeploymentPolicyOptions(false);
      default -> null;
    };
  }

  /// Tolerates the taint that simulated users add to nodes.
  private static Toleration maintenance() {
    return new Toleration("NoSchedule", "example.com/maintenance", "Exists", null, null);
  }
}
