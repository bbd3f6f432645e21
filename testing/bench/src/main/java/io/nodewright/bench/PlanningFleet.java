package io.nodewright.bench;

import io.nodewright.engine.drain.DrainSettings;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.JobTemplate;
import io.nodewright.engine.lifecycle.Limit;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Resources;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.ordering.Sequencing;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.rollout.CompartmentSpec;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.rollout.ResetOnCompletion;
import io.nodewright.engine.rollout.Strategy;
import io.nodewright.engine.snapshot.ConfigMapView;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightSpec;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.PolicyView;
import io.nodewright.engine.status.PublishedStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// A synthetic cluster in mid-rollout. It has a policy with three compartments, and 10 NodeWrights
/// that each have two packages and select all nodes. A third of the nodes are complete and a third
/// are waiting. Each remaining node is in progress for one NodeWright, complete for the earlier
/// ones and waiting for the later ones.
final class PlanningFleet {

  static final int NODE_WRIGHTS = 10;
  static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private static final EngineSettings SETTINGS =
      EngineSettings.standard("example/agent:1", EngineSettings.API_LEVEL);

  private static final List<String> NAMES =
      IntStream.range(0, NODE_WRIGHTS).mapToObj(PlanningFleet::name).toList();

  private static final List<String> ZONES = List.of("z0", "z1", "z2", "z3", "z4", "z5", "z6");

  private final SortedMap<String, NodeWrightView> nodeWrights = new TreeMap<>();
  private final SortedMap<String, PolicyView> policies = new TreeMap<>();
  private final SortedMap<String, ConfigMapView> configMaps = new TreeMap<>();
  private final int size;

  /// A node's annotations for one NodeWright.
  ///
  /// @param word the node's status, such as `in_progress`
  private record NodeAnnotations(NodeState state, String text, String word) {
    NodeRecord record() {
      String absent = NodeRecord.ABSENT;
      String version = SETTINGS.operatorVersion();
      return new NodeRecord(state, text, word, word, version, absent, absent, absent, absent);
    }
  }

  private enum NodeProgress {
    COMPLETE,
    IN_PROGRESS,
    WAITING;

    /// The progress of node number `node` for NodeWright number `nodeWright`.
    static NodeProgress of(int node, int nodeWright) {
      return switch (node % 3) {
        case 0 -> COMPLETE;
        case 1 ->
            nodeWright < activeNodeWright(node)
                ? COMPLETE
                : nodeWright == activeNodeWright(node) ? IN_PROGRESS : WAITING;
        default -> WAITING;
      };
    }
  }

  PlanningFleet(int size) {
    this.size = size;
    policies.put("three", policy());
    for (int k = 0; k < NODE_WRIGHTS; k++) {
      nodeWrights.put(name(k), nodeWright(k));
      for (int which = 0; which < 2; which++) {
        ConfigMapView map = configMap(k, which);
        configMaps.put(map.name(), map);
      }
    }
  }

  /// A snapshot that needs no write, in which every node and Job is a new object.
  ///
  /// @param restarts a restart count for each node record and Job; vary it so that snapshots differ
  FleetSnapshot snapshot(int restarts) {
    SortedMap<String, NodeView> nodes = new TreeMap<>();
    SortedMap<String, List<JobFacts>> jobs = new TreeMap<>();
    List<Map<NodeProgress, NodeAnnotations>> records = records(restarts);
    for (int i = 0; i < size; i++) {
      NodeView node = node(i, records);
      nodes.put(node.name(), node);
      if (i % 3 == 1) {
        jobs.put(node.name(), List.of(job(node.name(), activeNodeWright(i), restarts)));
      }
    }
    return SteadyState.of(
        FleetSnapshot.empty(SETTINGS).toBuilder()
            .nodes(nodes)
            .nodeWrights(nodeWrights)
            .policies(policies)
            .jobs(jobs)
            .configMaps(configMaps)
            .build(),
        NOW);
  }

  private static ConfigMapView configMap(int k, int which) {
    String name = name(k) + "-" + ref(k, which).name();
    return new ConfigMapView(
        name(k),
        ref(k, which),
        name,
        "uid-" + name,
        "1",
        "uid-" + name(k),
        false,
        false,
        new TreeMap<>());
  }

  private static int activeNodeWright(int node) {
    return node / 3 % NODE_WRIGHTS;
  }

  static String name(int nodeWright) {
    return "tuning-" + nodeWright;
  }

  private static PackageRef ref(int nodeWright, int which) {
    return new PackageRef((which == 0 ? "base-" : "extra-") + nodeWright, "1.0.0");
  }

  /// One map per NodeWright, from a node's progress to its annotations. Nodes with equal
  /// annotations share these objects, as they do in the operator.
  private static List<Map<NodeProgress, NodeAnnotations>> records(int restarts) {
    List<Map<NodeProgress, NodeAnnotations>> records = new ArrayList<>();
    for (int k = 0; k < NODE_WRIGHTS; k++) {
      Map<NodeProgress, NodeAnnotations> each = new EnumMap<>(NodeProgress.class);
      for (NodeProgress progress : NodeProgress.values()) {
        each.put(progress, annotations(k, progress, restarts));
      }
      records.add(each);
    }
    return records;
  }

  private static NodeView node(int i, List<Map<NodeProgress, NodeAnnotations>> all) {
    String name = "node-%05d".formatted(i);
    SortedMap<String, String> labels = new TreeMap<>();
    labels.put("kubernetes.io/hostname", name);
    labels.put("zone", ZONES.get(i % ZONES.size()));
    SortedMap<String, NodeRecord> records = new TreeMap<>();
    SortedMap<String, NodeView.NodeConditions> conditions = new TreeMap<>();
    for (int k = 0; k < NODE_WRIGHTS; k++) {
      NodeProgress progress = NodeProgress.of(i, k);
      records.put(NAMES.get(k), Objects.requireNonNull(all.get(k).get(progress)).record());
      conditions.put(
          NAMES.get(k),
          new NodeView.NodeConditions(true, progress != NodeProgress.COMPLETE, NOW, false, NOW));
    }
    return new NodeView(
        name, "uid-" + name, "1", labels, List.of(), false, false, "boot", records, conditions);
  }

  private static NodeAnnotations annotations(int k, NodeProgress progress, int restarts) {
    boolean complete = progress == NodeProgress.COMPLETE;
    SortedMap<PackageRef, PackageRecord> entries = new TreeMap<>();
    for (int which = 0; which < 2; which++) {
      if (complete || (progress == NodeProgress.IN_PROGRESS && which == 0)) {
        entries.put(
            ref(k, which),
            new PackageRecord(
                ref(k, which),
                "example/" + ref(k, which).name(),
                "",
                complete ? Stage.CONFIG : Stage.APPLY,
                complete ? StageState.COMPLETE : StageState.IN_PROGRESS,
                restarts,
                false,
                0,
                new TreeMap<>()));
      }
    }
    NodeState state = new NodeState.Known(entries);
    String word =
        switch (progress) {
          case COMPLETE -> "complete";
          case IN_PROGRESS -> "in_progress";
          case WAITING -> "waiting";
        };
    return new NodeAnnotations(
        state, entries.isEmpty() ? NodeRecord.ABSENT : state.toString(), word);
  }

  private static JobFacts job(String node, int k, int failedAttempts) {
    PackageSpec spec = spec(k, 0, new TreeMap<>());
    JobKey key = new JobKey(name(k), spec.ref(), Stage.APPLY, node);
    return JobFacts.builder(key, name(k) + "-apply-" + node, "job-" + node, NOW.minusSeconds(30))
        .ownerUid("uid-" + name(k))
        .failedAttempts(failedAttempts)
        .template(JobTemplate.of(spec, Stage.APPLY, SETTINGS.agentImage(), new TreeSet<>()))
        .build();
  }

  private static PackageSpec spec(int k, int which, SortedMap<String, String> dependsOn) {
    PackageRef ref = ref(k, which);
    return new PackageSpec(
        ref,
        "example/" + ref.name(),
        "",
        "",
        new Interrupt.None(),
        dependsOn,
        new TreeMap<>(),
        new TreeMap<>(),
        List.of(),
        new Resources.Unset(),
        new Limit.Inherited(),
        new Limit.Given(Duration.ofHours(1)),
        false,
        false);
  }

  private static NodeWrightView nodeWright(int k) {
    SortedMap<String, String> after = new TreeMap<>();
    after.put(ref(k, 0).name(), "1.0.0");
    SortedMap<String, PackageSpec> packages = new TreeMap<>();
    packages.put(ref(k, 0).name(), spec(k, 0, new TreeMap<>()));
    packages.put(ref(k, 1).name(), spec(k, 1, after));
    return new NodeWrightView(
        name(k),
        "uid-" + name(k),
        "1",
        1,
        NOW,
        false,
        false,
        false,
        true,
        SETTINGS.operatorVersion(),
        new NodeWrightSpec(
            LabelSelector.EVERYTHING,
            new Budget.Unset(),
            "three",
            ResetOnCompletion.BY_POLICY,
            200,
            Sequencing.NODE,
            false,
            LabelSelector.EVERYTHING,
            DrainSettings.DEFAULTS,
            List.of(),
            false,
            false,
            false,
            packages),
        List.of(),
        PublishedStatus.NONE);
  }

  private static PolicyView policy() {
    return new PolicyView(
        "three",
        new CompartmentSpec(
            CompartmentSpec.DEFAULT,
            LabelSelector.EVERYTHING,
            new Budget.Percent(50),
            new Strategy.Linear(10, 10, Strategy.Thresholds.DEFAULTS)),
        List.of(
            zone("z0", new Strategy.Fixed(50, Strategy.Thresholds.DEFAULTS)),
            zone("z1", new Strategy.Exponential(1, 2, Strategy.Thresholds.DEFAULTS))),
        true);
  }

  private static CompartmentSpec zone(String zone, Strategy strategy) {
    SortedMap<String, String> labels = new TreeMap<>();
    labels.put("zone", zone);
    return new CompartmentSpec(
        zone, new LabelSelector(labels, List.of()), new Budget.Percent(10), strategy);
  }
}
