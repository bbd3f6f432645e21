package io.nodewright.simulation.controller;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.simulation.random.SeededRandom;
import io.nodewright.simulation.server.ApiClient;
import io.nodewright.simulation.server.ApiFailure;
import io.nodewright.simulation.server.ApiServer;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.DeleteRequest;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.server.Metadata;
import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/// Stands in for the workload controllers and the scheduler: creates missing Pods on schedulable
/// nodes. A node is chosen shortly before the Pod is bound, so binding can race with a cordon.
public final class WorkloadController {

  private final EventQueue queue;
  private final ApiServer server;
  private final ApiClient client;
  private final SeededRandom random;
  private final List<Workload> all;
  private final Set<String> queued = new HashSet<>();
  private final Map<String, Integer> binding = new HashMap<>();
  private boolean faultsEnded;
  private int podsCreated;

  public WorkloadController(
      EventQueue queue, ApiServer server, SeededRandom random, List<Workload> all) {
    this.queue = queue;
    this.server = server;
    this.client = server.as("workload-controller");
    this.random = random;
    this.all = List.copyOf(all);
  }

  public void start() {
    if (all.isEmpty()) {
      return;
    }
    server.subscribe(Kind.POD, this::podChanged);
    server.subscribe(Kind.NODE, this::nodeChanged);
    all.forEach(this::enqueue);
  }

  /// Deletes the Pods that could block a drain forever: protected Pods, bare Pods, Pods under a
  /// disruption budget, and replicas left behind by a drain that timed out.
  public void removeDrainBlockers() {
    faultsEnded = true;
    removeWhere(
        (workload, pod) ->
            workload.isProtected()
                || hasEnded(workload)
                || workload.minAvailable() > 0
                || stranded(workload, pod));
  }

  /// Deletes, as a user would, the replicas on nodes whose drain has not finished. Replicas can
  /// land on such a node if its drain timed out and someone then uncordoned it.
  public void removeStrandedReplicas() {
    removeWhere(this::stranded);
  }

  private boolean stranded(Workload workload, Pod pod) {
    return workload.type() == Workload.Type.REPLICAS && beingDrained(pod);
  }

  private void removeWhere(BiPredicate<Workload, Pod> doomed) {
    for (Pod pod : server.list(Kind.POD)) {
      boolean wanted =
          all.stream()
              .filter(each -> each.app().equals(app(pod)))
              .noneMatch(each -> doomed.test(each, pod));
      if (!wanted && !Metadata.deleting(pod)) {
        client.delete(
            Kind.POD, pod.getMetadata().getName(), DeleteRequest.of(pod.getMetadata().getUid()));
      }
    }
  }

  private boolean beingDrained(Pod pod) {
    return server
        .get(Kind.NODE, NullDefaults.text(pod.getSpec().getNodeName()))
        .map(node -> NullDefaults.map(node.getMetadata().getAnnotations()))
        .filter(all -> all.keySet().stream().anyMatch(key -> key.startsWith(Keys.drainStart(""))))
        .isPresent();
  }

  private void podChanged(Change<Pod> change) {
    if (change.type() == Change.Type.DELETED || Metadata.deleting(change.object())) {
      all.stream().filter(each -> each.app().equals(app(change.object()))).forEach(this::enqueue);
    }
  }

  private void nodeChanged(Change<Node> change) {
    boolean relevant =
        change.type() != Change.Type.MODIFIED
            || change.before() == null
            || schedulable(change.before()) != schedulable(change.object());
    if (relevant) {
      all.forEach(this::enqueue);
    }
  }

  private void enqueue(Workload workload) {
    if (queued.add(workload.app())) {
      Duration wait =
          random.between(
              Duration.ofMillis(50), Duration.ofSeconds(2), "wakes", workload.app(), podsCreated);
      queue.after(wait, "workload controller", () -> sync(workload));
    }
  }

  private void sync(Workload workload) {
    queued.remove(workload.app());
    if (hasEnded(workload)) {
      return;
    }
    List<Pod> pods =
        server.list(Kind.POD).stream()
            .filter(pod -> workload.app().equals(app(pod)) && !Metadata.deleting(pod))
            .toList();
    switch (workload.type()) {
      case DAEMON, MIRROR ->
          server.list(Kind.NODE).stream()
              .map(node -> node.getMetadata().getName())
              .filter(
                  node -> pods.stream().noneMatch(pod -> node.equals(pod.getSpec().getNodeName())))
              .forEach(node -> bind(workload, node, Duration.ZERO));
      case REPLICAS -> {
        int over = (int) pods.stream().filter(WorkloadController::terminal).count();
        int coming = binding.getOrDefault(workload.app(), 0);
        fill(workload, pods.size() - over + coming, backOff(over));
      }
      case RETURNING ->
          server.list(Kind.NODE).stream()
              .limit(pods.isEmpty() && binding.getOrDefault(workload.app(), 0) == 0 ? 1 : 0)
              .forEach(node -> bind(workload, node.getMetadata().getName(), Duration.ZERO));
      case BARE, FINISHED -> {
        if (podsCreated == 0
            || (pods.isEmpty() && !server.list(Kind.NODE).isEmpty() && !faultsEnded)) {
          fill(workload, pods.size(), Duration.ZERO);
        }
      }
    }
  }

  private boolean hasEnded(Workload workload) {
    return faultsEnded
        && (workload.isProtected()
            || workload.type() == Workload.Type.BARE
            || workload.type() == Workload.Type.RETURNING);
  }

  /// The delay before creating a Pod. It grows with the number of terminated Pods, to avoid a hot
  /// loop when a node rejects them.
  private static Duration backOff(int over) {
    return Duration.ofMillis(Math.min(250L * over, 10_000));
  }

  private void fill(Workload workload, int there, Duration backOff) {
    List<String> free =
        new ArrayList<>(
            server.list(Kind.NODE).stream()
                .filter(WorkloadController::schedulable)
                .map(node -> node.getMetadata().getName())
                .toList());
    if (free.isEmpty()) {
      return; // retried when a node becomes schedulable
    }
    for (int i = there; i < workload.replicas(); i++) {
      bind(workload, random.pick(free, "node", workload.app(), podsCreated, i), backOff);
    }
  }

  private void bind(Workload workload, String node, Duration backOff) {
    int number = podsCreated++;
    Duration lag =
        random.between(
            Duration.ofMillis(5), Duration.ofMillis(400), "binds", workload.app(), number);
    queued.add(workload.app());
    binding.merge(workload.app(), 1, Integer::sum);
    queue.after(
        lag.plus(backOff),
        "scheduler binds",
        () -> {
          queued.remove(workload.app());
          binding.merge(workload.app(), -1, Integer::sum);
          if (server.get(Kind.NODE, node).isPresent() && !hasEnded(workload)) {
            try {
              client.create(Kind.POD, pod(workload, node, number));
            } catch (ApiFailure refused) {
              throw new IllegalStateException(refused);
            }
          }
          enqueue(workload);
        });
  }

  private static Pod pod(Workload workload, String node, int number) {
    boolean mirror = workload.type() == Workload.Type.MIRROR;
    PodBuilder pod =
        new PodBuilder()
            .withNewMetadata()
            .withName(workload.app() + "-" + number)
            .withNamespace(Workload.NAMESPACE)
            .withLabels(
                workload.isProtected()
                    ? Map.of(
                        DisruptionBudgetController.APP,
                        workload.app(),
                        Workload.PROTECTED_LABEL,
                        "yes")
                    : Map.of(DisruptionBudgetController.APP, workload.app()))
            .withAnnotations(mirror ? Map.of("kubernetes.io/config.mirror", "hash") : Map.of())
            .endMetadata()
            .withNewSpec()
            .withNodeName(node)
            .withRestartPolicy(workload.type() == Workload.Type.FINISHED ? "Never" : "Always")
            .withTerminationGracePeriodSeconds((long) workload.graceSeconds())
            .addNewContainer()
            .withName("main")
            .withImage("example/" + workload.app())
            .withImagePullPolicy("IfNotPresent")
            .endContainer()
            .endSpec();
    switch (workload.type()) {
      case REPLICAS -> owned(pod, "ReplicaSet", workload.app());
      case DAEMON -> {
        owned(pod, "DaemonSet", workload.app());
        toleratesAll(pod);
      }
      case MIRROR -> toleratesAll(pod);
      case BARE, RETURNING, FINISHED -> {}
    }
    return pod.build();
  }

  /// DaemonSet and static Pods tolerate every taint, including that of a cordon.
  private static void toleratesAll(PodBuilder pod) {
    pod.editSpec().addNewToleration().withOperator("Exists").endToleration().endSpec();
  }

  private static void owned(PodBuilder pod, String kind, String name) {
    pod.editMetadata()
        .addNewOwnerReference()
        .withApiVersion("apps/v1")
        .withKind(kind)
        .withName(name)
        .withUid("uid-of-" + name)
        .withController(true)
        .endOwnerReference()
        .endMetadata();
  }

  private static boolean terminal(Pod pod) {
    return PodOutcomes.terminal(pod);
  }

  /// Whether a Pod without tolerations can be scheduled on the node.
  private static boolean schedulable(Node node) {
    return node.getSpec() == null
        || (!Boolean.TRUE.equals(node.getSpec().getUnschedulable())
            && NullDefaults.list(node.getSpec().getTaints()).stream()
                .allMatch(taint -> "PreferNoSchedule".equals(taint.getEffect())));
  }

  private static String app(Pod pod) {
    return NullDefaults.text(
        NullDefaults.map(pod.getMetadata().getLabels()).get(DisruptionBudgetController.APP));
  }
}
