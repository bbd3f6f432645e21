package io.nodewright.simulation.run;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.nodewright.api.v1alpha1.Compartment;
import io.nodewright.api.v1alpha1.DefaultCompartment;
import io.nodewright.api.v1alpha1.DeploymentPolicy;
import io.nodewright.api.v1alpha1.DeploymentPolicySpec;
import io.nodewright.api.v1alpha1.ExponentialStrategy;
import io.nodewright.api.v1alpha1.LinearStrategy;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import io.nodewright.api.v1alpha1.MaintenancePolicySpec;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.v1alpha1.NodeWrightSpec;
import io.nodewright.api.v1alpha1.PolicyBudget;
import io.nodewright.api.v1alpha1.PolicyStrategy;
import io.nodewright.api.v1alpha1.RolloutOptionsBuilder;
import io.nodewright.engine.Decision;
import io.nodewright.engine.estimate.Estimate;
import io.nodewright.engine.estimate.Estimator;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.status.Status;
import io.nodewright.simulation.cluster.VirtualCluster;
import io.nodewright.simulation.controller.Workload;
import io.nodewright.simulation.controller.WorkloadController;
import io.nodewright.simulation.fault.FaultCounts;
import io.nodewright.simulation.fault.FaultPlan;
import io.nodewright.simulation.fault.PodInfo;
import io.nodewright.simulation.fault.StepInfo;
import io.nodewright.simulation.fault.StepOutcome;
import io.nodewright.simulation.mutant.Safeguards;
import io.nodewright.simulation.operator.OperatorProcessContext;
import io.nodewright.simulation.operator.OperatorProcesses;
import io.nodewright.simulation.operator.WriteDecisionTime;
import io.nodewright.simulation.operator.WriteFaultPlan;
import io.nodewright.simulation.random.SeededRandom;
import io.nodewright.simulation.scenario.MaintenanceCalendar;
import io.nodewright.simulation.scenario.NodeWrightSpecs;
import io.nodewright.simulation.scenario.PackageDraft;
import io.nodewright.simulation.scenario.Scenario;
import io.nodewright.simulation.server.ApiClient;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.server.ObjectPart;
import io.nodewright.simulation.time.EventQueue;
import io.nodewright.simulation.user.AdmissionRules;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/// Runs a random, fault-free rollout in the simulator, and estimates its end along the way. The
/// seed picks the fleet, its limits and windows, and how durations are distributed.
final class EstimatedRollout implements FaultPlan {
  private static final Instant BEGIN = MaintenanceCalendar.ORDINARY.begin();
  private static final int WINDOW_EVERY_MINUTES = 30;

  private final SeededRandom random;
  private final EventQueue queue = new EventQueue(BEGIN);
  private final NavigableMap<Instant, SnapshotAndDecision> seen = new TreeMap<>();
  private final VirtualCluster cluster;
  private final OperatorProcesses operators;
  private final ApiClient admin;
  private final NavigableMap<Instant, Long> windowOfStarts = new TreeMap<>();
  private boolean complete;

  private record SnapshotAndDecision(FleetSnapshot snapshot, Decision decision) {}

  /// An estimate, with the actual remaining time and number of maintenance windows.
  record Sample(Estimate estimate, Duration left, long windows, boolean anyHistory) {}

  private EstimatedRollout(long seed) {
    random = new SeededRandom(seed);
    FaultCounts counts = new FaultCounts();
    AdmissionRules admission = new AdmissionRules();
    cluster = new VirtualCluster(queue, this, counts, admission);
    admission.connect(cluster.server());
    admin = cluster.server().as("admin");
    Duration ttl = Duration.ofMinutes(1);
    operators =
        new OperatorProcesses(
            new OperatorProcessContext(
                queue,
                cluster.server(),
                cluster.podBudgets(),
                this,
                counts,
                new WriteDecisionTime()),
            SimulatedSystem.settings(
                new Scenario.Settings(1, Duration.ofDays(1), ttl, ttl, false), Safeguards.ALL),
            random.part("operators"),
            WriteFaultPlan.none(),
            this::decided);
  }

  /// Installs a package to record some history, and then upgrades it. Some seeds have no history.
  ///
  /// @param percents when to estimate, in percent of the upgrade's true duration
  static List<Sample> run(long seed, List<Integer> percents) {
    return CompletableFuture.supplyAsync(
            () -> new EstimatedRollout(seed).samples(percents), Thread::startVirtualThread)
        .join();
  }

  private List<Sample> samples(List<Integer> percents) {
    for (int i = 5 + random.roll(16, "nodes"); i > 0; i--) {
      cluster.addMachine("n" + i, Map.of("zone", "z" + i % 3));
    }
    Workload web =
        new Workload("web", Workload.Type.REPLICAS, cluster.machines().size(), 0, 120, false);
    new WorkloadController(queue, cluster.server(), random.part("workloads"), List.of(web)).start();
    operators.start();
    try {
      NodeWright nodeWright = new NodeWright();
      nodeWright.getMetadata().setName("alpha");
      nodeWright.setSpec(spec("1.0.0", 0, ""));
      if (firstInstall()) {
        nodeWright.setSpec(NodeWrightSpecs.withPackages(nodeWright.getSpec(), _ -> Map.of()));
      }
      admin.create(Kind.NODEWRIGHT, nodeWright);
      runToCompletion();
      upgrade();
      Instant begin = queue.now();
      runToCompletion();
      Duration took = Duration.between(begin, queue.now());
      return percents.stream()
          .map(each -> sample(begin.plusSeconds(1).plus(took.multipliedBy(each).dividedBy(100))))
          .toList();
    } finally {
      operators.stop();
    }
  }

  private boolean firstInstall() {
    return random.happens(0.25, "first install");
  }

  private Sample sample(Instant at) {
    SnapshotAndDecision then = Objects.requireNonNull(seen.floorEntry(at)).getValue();
    return new Sample(
        Estimator.estimate(
            then.snapshot(), "alpha", then.decision().verdicts(), at, new Random(1)::nextDouble),
        Duration.between(at, queue.now()),
        windowOfStarts.tailMap(at, false).values().stream().distinct().count(),
        !firstInstall() || then.decision().status().nodeStatus().containsValue(Status.COMPLETE));
  }

  private void runToCompletion() {
    complete = false;
    while (!complete) {
      assertTrue(
          queue.step() && queue.now().isBefore(BEGIN.plus(Duration.ofDays(3))),
          "the rollout is stuck");
    }
  }

  private void decided(Instant at, FleetSnapshot snapshot, Decision decision) {
    seen.put(at, new SnapshotAndDecision(snapshot, decision));
    complete =
        decision.status().nodeStatus().size() == cluster.machines().size()
            && decision.status().status() == Status.COMPLETE
            && decision.status().observedGeneration()
                == admin.get(Kind.NODEWRIGHT, "alpha").orElseThrow().getMetadata().getGeneration();
    if (decision.stageEvents().stream()
        .anyMatch(event -> event.action().equals(firstInstall() ? "apply" : "upgrade"))) {
      windowOfStarts.put(at, Duration.between(BEGIN, at).toMinutes() / WINDOW_EVERY_MINUTES);
    }
  }

  private void upgrade() {
    if (random.happens(0.65, "maintenance")) {
      admin.create(Kind.MAINTENANCE_POLICY, maintenancePolicy());
    }
    String policy =
        random.happens(0.3, "compartments")
            ? admin.create(Kind.DEPLOYMENT_POLICY, deploymentPolicy()).getMetadata().getName()
            : "";
    admin.edit(
        Kind.NODEWRIGHT,
        "alpha",
        ObjectPart.OBJECT,
        each -> {
          each.setSpec(spec("2.0.0", random.pick(List.of(1, 2, 3, 5, -25, -50), "budget"), policy));
          return each;
        });
  }

  private NodeWrightSpec spec(String version, int budget, String policy) {
    PackageDraft draft = PackageDraft.of(version, "example/aide");
    PackageDraft aide = random.happens(0.85, "reboots") ? draft.interrupt("reboot") : draft;
    boolean rolling = policy.isEmpty() && random.happens(0.5, "rolling");
    return NodeWrightSpecs.of(
            "", budget, policy, true, 100, "node", false, Map.of("aide", aide.definition()))
        .toBuilder()
        .rollout(
            RolloutOptionsBuilder.builder()
                .strategy(rolling ? "Rolling" : "Batches")
                .groupBy(random.happens(0.2, "groups") ? "zone" : null)
                .build())
        .build();
  }

  private DeploymentPolicy deploymentPolicy() {
    PolicyBudget budget = new PolicyBudget(null, 4);
    DeploymentPolicy policy = new DeploymentPolicy();
    policy.getMetadata().setName("growing");
    policy.setSpec(
        new DeploymentPolicySpec(
            new DefaultCompartment(
                budget,
                new PolicyStrategy(null, null, new ExponentialStrategy(1, 2, 100, null, 50))),
            List.of(
                new Compartment(
                    "first",
                    new LabelSelectorBuilder().addToMatchLabels("zone", "z0").build(),
                    budget,
                    new PolicyStrategy(null, new LinearStrategy(1, 1, 100, null, 50), null))),
            true));
    return policy;
  }

  private MaintenancePolicy maintenancePolicy() {
    var window =
        new MaintenancePolicySpec.MaintenanceWindow(
            "*/" + WINDOW_EVERY_MINUTES + " * * * *",
            random.pick(List.of("6m", "12m", "20m"), "open"),
            "UTC");
    MaintenancePolicy policy = new MaintenancePolicy();
    policy.getMetadata().setName("all");
    policy.setSpec(
        new MaintenancePolicySpec(
            null,
            new IntOrString(2 + random.roll(5, "unavailable")),
            random.happens(0.3, "topology") ? new MaintenancePolicySpec.Topology("zone", 1) : null,
            random.happens(0.75, "windows") ? List.of(window) : null,
            random.pick(List.of("0s", "1m", "3m"), "soak"),
            null,
            random.pick(List.of("0s", "15m"), "health timeout"),
            null));
    return policy;
  }

  /// Step durations vary up to twofold between versions. A slow node is slow in all steps of a
  /// version, so that outliers do not average out.
  @Override
  public StepOutcome step(StepInfo step) {
    double seconds =
        (4 + random.roll(12, "scale"))
            * (1 + uniform("version", step.version()))
            * slowness(step.node() + step.version())
            * (0.5 + uniform("step", step.pod().uid() + step.step()));
    return new StepOutcome.Exits(Duration.ofMillis((long) (1000 * seconds)), 0);
  }

  @Override
  public Duration shutdownTime(PodInfo pod) {
    return Duration.ofSeconds((long) (15 * slowness(pod.uid())));
  }

  /// A random duration factor: uniform, exponential, Pareto, or with one straggler in ten. Never
  /// log-normal, which would favor the estimator's initial assumption.
  private double slowness(String key) {
    double draw = uniform("slowness", key);
    return switch (random.roll(4, "distribution")) {
      case 0 -> 0.7 + 0.6 * draw;
      case 1 -> 0.3 - StrictMath.log(draw);
      case 2 -> StrictMath.pow(draw, -0.5);
      default -> draw < 0.1 ? 4 : 1;
    };
  }

  private double uniform(String topic, String key) {
    return (1 + random.roll(1000, topic, key)) / 1000.0;
  }
}
