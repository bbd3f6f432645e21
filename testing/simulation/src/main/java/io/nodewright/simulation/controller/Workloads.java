package io.nodewright.simulation.controller;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.nodewright.api.Keys;
import io.nodewright.api.value.NullDefaults;
import io.nodewright.simulation.random.SeededRandom;
import io.nodewright.simulation.server.ApiClient;
import io.nodewright.simulation.server.ApiFailure;
import io.nodewright.simulation.server.ApiServer;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Deletion;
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
public final class Workloads {

  private final EventQueue queue;
  private final ApiServer server;
  private final ApiClient client;
  private final SeededRandom random;
  private final List<Workload> all;
  private final Set<String> waking = new HashSet<>();
  private final Map<String, Integer> binding = new HashMap<>();
  private boolean faultsEnded;
  private int made;

  public Workloads(EventQueue queue, ApiServer server, SeededRandom random, List<Workload> all) {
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
    all.forEach(this::wake);
  }

  /// Deletes the Pods that could block a drain forever: protected Pods, bare Pods, Pods under a
  /// disruption budget, and replicas left behind by a drain that timed out.
  public void calm() {
    faultsEnded = true;
    removeWhere(
        (workload, pod) ->
            workload.isProtected()
                || workload.form() == Workload.Form.BARE
                || workload.needed() > 0
                || left(workload, pod));
  }

  /// Deletes, as a user would, replicas that were scheduled onto a node after its drain timed out
  /// and someone uncordoned it.
  public void calmAgain() {
    removeWhere(this::left);
  }

  private boolean left(Workload workload, Pod pod) {
    return workload.form() == Workload.Form.REPLICAS && beingDrained(pod);
  }

  private void removeWhere(BiPredicate<Workload, Pod> goes) {
    for (Pod pod : server.list(Kind.POD)) {
      boolean wanted =
          all.stream()
              .filter(each -> each.app().equals(app(pod)))
              .noneMatch(each -> goes.test(each, pod));
      if (!wanted && !Metadata.deleting(pod)) {
        client.delete(
            Kind.POD, pod.getMetadata().getName(), Deletion.of(pod.getMetadata().getUid()));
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
      all.stream().filter(each -> each.app().equals(app(change.object()))).forEach(this::wake);
    }
  }

  private void nodeChanged(Change<Node> change) {
    boolean news =
        change.type() != Change.Type.MODIFIED
            || change.before() == null
            || takesPods(change.before()) != takesPods(change.object());
    if (news) {
      all.forEach(this::wake);
    }
  }

  private void wake(Workload workload) {
    if (waking.add(workload.app())) {
      Duration wait =
          random.between(
              Duration.ofMillis(50), Duration.ofSeconds(2), "wakes", workload.app(), made);
      queue.after(wait, "workload controller", () -> look(workload));
    }
  }

  private void look(Workload workload) {
    waking.remove(workload.app());
    if (hasEnded(workload)) {
      return;
    }
    List<Pod> pods =
        server.list(Kind.POD).stream()
            .filter(pod -> workload.app().equals(app(pod)) && !Metadata.deleting(pod))
            .toList();
    switch (workload.form()) {
      case DAEMON, MIRROR ->
          server.list(Kind.NODE).stream()
              .map(node -> node.getMetadata().getName())
              .filter(
                  node -> pods.stream().noneMatch(pod -> node.equals(pod.getSpec().getNodeName())))
              .forEach(node -> bind(workload, node, Duration.ZERO));
      case REPLICAS -> {
        int over = (int) pods.stream().filter(Workloads::over).count();
        int coming = binding.getOrDefault(workload.app(), 0);
        fill(workload, pods.size() - over + coming, backOff(over));
      }
      case BARE, FINISHED -> {
        if (made == 0 || (pods.isEmpty() && !server.list(Kind.NODE).isEmpty() && !faultsEnded)) {
          fill(workload, pods.size(), Duration.ZERO);
        }
      }
    }
  }

  private boolean hasEnded(Workload workload) {
    return faultsEnded && (workload.isProtected() || workload.form() == Workload.Form.BARE);
  }

  /// Delays new Pods in proportion to the failed ones, so that a node that rejects them causes no
  /// hot loop.
  private static Duration backOff(int over) {
    return Duration.ofMillis(Math.min(250L * over, 10_000));
  }

  private void fill(Workload workload, int there, Duration backOff) {
    List<String> free =
        new ArrayList<>(
            server.list(Kind.NODE).stream()
                .filter(Workloads::takesPods)
                .map(node -> node.getMetadata().getName())
                .toList());
    if (free.isEmpty()) {
      return; // retried when a node becomes schedulable
    }
    for (int i = there; i < workload.replicas(); i++) {
      bind(workload, random.pick(free, "node", workload.app(), made, i), backOff);
    }
  }

  private void bind(Workload workload, String node, Duration backOff) {
    int number = made++;
    Duration lag =
        random.between(
            Duration.ofMillis(5), Duration.ofMillis(400), "binds", workload.app(), number);
    waking.add(workload.app());
    binding.merge(workload.app(), 1, Integer::sum);
    queue.after(
        lag.plus(backOff),
        "scheduler binds",
        () -> {
          waking.remove(workload.app());
          binding.merge(workload.app(), -1, Integer::sum);
          if (server.get(Kind.NODE, node).isPresent() && !hasEnded(workload)) {
            try {
              client.create(Kind.POD, pod(workload, node, number));
            } catch (ApiFailure refused) {
              throw new IllegalStateException(refused);
            }
          }
          wake(workload);
        });
  }

  private static Pod pod(Workload workload, String node, int number) {
    boolean mirror = workload.form() == Workload.Form.MIRROR;
    PodBuilder pod =
        new PodBuilder()
            .withNewMetadata()
            .withName(workload.app() + "-" + number)
            .withNamespace(Workload.NAMESPACE)
            .withLabels(
                workload.isProtected()
                    ? Map.of(PodBudgets.APP, workload.app(), Workload.SPARED, "yes")
                    : Map.of(PodBudgets.APP, workload.app()))
            .withAnnotations(mirror ? Map.of("kubernetes.io/config.mirror", "hash") : Map.of())
            .endMetadata()
            .withNewSpec()
            .withNodeName(node)
            .withRestartPolicy(workload.form() == Workload.Form.FINISHED ? "Never" : "Always")
            .withTerminationGracePeriodSeconds((long) workload.graceSeconds())
            .addNewContainer()
            .withName("main")
            .withImage("example/" + workload.app())
            .withImagePullPolicy("IfNotPresent")
            .endContainer()
            .endSpec();
    switch (workload.form()) {
      case REPLICAS -> owned(pod, "ReplicaSet", workload.app());
      case DAEMON -> {
        owned(pod, "DaemonSet", workload.app());
        toleratesAll(pod);
      }
      case MIRROR -> toleratesAll(pod);
      case BARE, FINISHED -> {}
    }
    return pod.build();
  }

  /// Node agents tolerate every taint, including that of a cordon.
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

  private static boolean over(Pod pod) {
    return PodOutcomes.terminal(pod);
  }

  /// Whether a Pod without tolerations can be scheduled on the node.
  private static boolean takesPods(Node node) {
    return node.getSpec() == null
        || (!Boolean.TRUE.equals(node.getSpec().getUnschedulable())
            && NullDefaults.list(node.getSpec().getTaints()).stream()
                .allMatch(taint -> "PreferNoSchedule".equals(taint.getEffect())));
  }

  private static String app(Pod pod) {
    return NullDefaults.text(NullDefaults.map(pod.getMetadata().getLabels()).get(PodBudgets.APP));
  }
}
