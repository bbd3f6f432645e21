package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.Keys;
import io.nodewright.api.job.JobSettings;
import io.nodewright.api.job.OurConfigMaps;
import io.nodewright.api.node.RolloutAnnotation;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.inspection.InspectionOutcome;
import io.nodewright.engine.inspection.InspectionResult;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.revision.NodeHistory;
import io.nodewright.engine.revision.NodeRun;
import io.nodewright.engine.revision.RevisionId;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.RolloutRecord;
import io.nodewright.sandbox.Sandbox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import tools.jackson.databind.json.JsonMapper;

/// Creates the objects that an operator would have left on 5,000 nodes, hours into a rollout.
final class LargeFleet {
  static final int NODES = 5000;
  private static final int GPU_NODES = 4400;
  private static final int BATCH = 180;
  private static final int BATCHES_STARTED = 14;
  private static final Duration BATCH_TIME = Duration.ofMinutes(16);
  private static final String UPGRADE = "kernel-upgrade";
  private static final String RUNTIME = "runtime-upgrade";
  private static final JobSettings SETTINGS =
      new JobSettings(
          "nodewright",
          "agent:1",
          "/var/lib",
          "/var/log",
          "",
          "64Mi",
          EngineSettings.standard("", "").runtimeRequiredTaint(),
          false);

  private final Sandbox sandbox;
  private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  private final Random random = new Random(1);
  private final Map<String, NodeWrightView> views = new TreeMap<>();
  private final Map<String, Object> slots = new TreeMap<>();

  LargeFleet(Sandbox sandbox) {
    this.sandbox = sandbox;
  }

  void create() throws IOException {
    sandbox.installCrds();
    // Stop the controller manager. It would mark every node unreachable, since none has a kubelet.
    long controllers =
        Objects.requireNonNull(sandbox.controlPlane().processes().get("kube-controller-manager"));
    ProcessHandle.of(controllers).orElseThrow().destroy();
    sandbox.apply("apiVersion: v1\nkind: Namespace\nmetadata: {name: nodewright}");
    sandbox.apply(
        Files.readString(Path.of("src/test/resources/dashboard/large.yaml"))
            .replace(
                "OPENING_HOUR",
                String.valueOf(now.atOffset(ZoneOffset.UTC).minusHours(4).getHour())));
    Map.of(
            "host-basics",
            "complete",
            "time-sync",
            "complete",
            UPGRADE,
            "in_progress",
            RUNTIME,
            "blocked")
        .forEach(this::initialize);
    List<Node> nodes = IntStream.range(0, NODES).mapToObj(this::node).toList();
    assertEquals(
        NODES,
        nodes.stream()
            .gather(Gatherers.mapConcurrent(8, node -> sandbox.client().resource(node).create()))
            .count());
    slots.keySet().forEach(this::addPod);
    setStatus(
        NodeWright.class,
        UPGRADE,
        Map.of(
            "nodePriority",
            slots.keySet().stream()
                .collect(Collectors.toMap(name -> name, _ -> now.minus(BATCH_TIME).toString()))));
    setStatus(
        MaintenancePolicy.class,
        "gpu",
        Map.of(
            "selectedNodes",
            GPU_NODES,
            "maxUnavailable",
            GPU_NODES / 20,
            "unavailableNodes",
            slots.size(),
            "slots",
            slots));
  }

  private void initialize(String name, String status) {
    NodeWrightView view =
        NodeWrightViews.of(setStatus(NodeWright.class, name, Map.of("status", status)));
    views.put(name, view);
    sandbox
        .client()
        .resource(new OurConfigMaps(SETTINGS).ofPackage(view, packageOf(name)))
        .create();
  }

  private <T extends HasMetadata> T setStatus(
      Class<T> kind, String name, Map<String, Object> status) {
    return sandbox
        .client()
        .resources(kind)
        .withName(name)
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            JsonMapper.shared().writeValueAsString(Map.of("status", status)));
  }

  private Node node(int index) {
    String pool = index < GPU_NODES ? "gpu" : "cpu";
    Node node =
        new NodeBuilder()
            .withNewMetadata()
            .withName("%s-%04d".formatted(pool, index))
            .addToLabels("pool", pool)
            .addToLabels("topology.kubernetes.io/zone", "eu-west-1" + "abc".charAt(index % 3))
            .endMetadata()
            .withNewSpec()
            .endSpec()
            .withNewStatus()
            .addNewCondition()
            .withType("Ready")
            .withStatus("True")
            .endCondition()
            .endStatus()
            .build();
    complete(node, "host-basics");
    annotate(
        node,
        Keys.rollout("host-basics"),
        recheck(
            index % 641 == 333 && index < GPU_NODES
                ? InspectionOutcome.DRIFTED
                : InspectionOutcome.CLEAN));
    if (index < GPU_NODES) {
      upgrade(node, index);
      return node;
    }
    complete(node, "time-sync");
    annotate(node, Keys.status(RUNTIME), "blocked");
    if (index % 50 == 7) {
      return node.edit()
          .editSpec()
          .addNewTaint()
          .withKey("example.com/repair")
          .withEffect("NoSchedule")
          .endTaint()
          .endSpec()
          .build();
    }
    if (index % 150 == 20) {
      node.getMetadata().getLabels().put(Keys.IGNORE, "true");
    } else {
      complete(node, RUNTIME);
    }
    return node;
  }

  /// Records the node's progress in the upgrade. Twelve nodes of the latest batch are still
  /// draining.
  private void upgrade(Node node, int index) {
    int batchesAgo = BATCHES_STARTED - index / BATCH;
    if (batchesAgo <= 0) {
      annotate(node, Keys.status(UPGRADE), "waiting");
      return;
    }
    Instant start = now.minus(BATCH_TIME.multipliedBy(batchesAgo)).plusSeconds(index % BATCH);
    NodeRun run = NodeRun.starting(RevisionId.of(packagesOf(UPGRADE)), start);
    if (batchesAgo == 1 && index % BATCH % 16 == 0) {
      annotate(node, Keys.status(UPGRADE), "in_progress");
      annotate(node, Keys.cordon(UPGRADE), "true");
      annotate(node, Keys.drainStart(UPGRADE), start.toString());
      node.getSpec().setUnschedulable(true);
      slots.put(
          node.getMetadata().getName(),
          Map.of("nodeWright", UPGRADE, "phase", "Claimed", "since", start.toString()));
    } else {
      complete(node, UPGRADE);
      run =
          run.toBuilder()
              .drain(seconds(30, 330))
              .stages(seconds(110, 170))
              .interrupt(seconds(150, 280))
              .build();
      run =
          run.end(
              NodeRun.Result.COMPLETE,
              start.plus(run.drain()).plus(run.stages()).plus(run.interrupt()));
    }
    annotate(
        node,
        Keys.rollout(UPGRADE),
        RolloutAnnotation.write(RolloutRecord.NONE.withHistory(NodeHistory.NONE.plus(run))));
  }

  private String recheck(InspectionOutcome outcome) {
    PackageSpec spec = packageOf("host-basics");
    return """
        {"inspections":{"%s":{"recheck":{"spec":"%s","result":"%s","at":"%s","message":"%s"}}}}
        """
        .formatted(
            spec.ref().key(),
            InspectionResult.hash(Inspection.RECHECK, spec),
            outcome.word(),
            now.minus(seconds(60, 3600)),
            outcome == InspectionOutcome.CLEAN ? "" : "vm.swappiness is 60, expected 10");
  }

  private void complete(Node node, String nodeWright) {
    PackageRef ref = packageOf(nodeWright).ref();
    annotate(node, Keys.status(nodeWright), "complete");
    annotate(
        node,
        Keys.nodeState(nodeWright),
        """
        {"%1$s|%2$s":{"name":"%1$s","version":"%2$s","image":"example/%1$s",
          "stage":"%3$s","state":"complete"}}
        """
            .formatted(
                ref.name(),
                ref.version(),
                nodeWright.equals(UPGRADE) ? "post-interrupt" : "config"));
  }

  private void addPod(String node) {
    sandbox.apply(
        """
        apiVersion: v1
        kind: Pod
        metadata:
          name: trainer-%1$s
          namespace: default
          ownerReferences: [{apiVersion: batch/v1, kind: Job, name: a, uid: a, controller: true}]
        spec: {nodeName: %1$s, serviceAccountName: trainer, containers: [{name: a, image: a}]}
        """
            .formatted(node));
  }

  private SortedMap<String, PackageSpec> packagesOf(String nodeWright) {
    return Objects.requireNonNull(views.get(nodeWright)).spec().packages();
  }

  private PackageSpec packageOf(String nodeWright) {
    return packagesOf(nodeWright).firstEntry().getValue();
  }

  private Duration seconds(int least, int most) {
    return Duration.ofSeconds(random.nextInt(least, most));
  }

  private static void annotate(Node node, String key, String value) {
    node.getMetadata().getAnnotations().put(key, value);
  }
}
