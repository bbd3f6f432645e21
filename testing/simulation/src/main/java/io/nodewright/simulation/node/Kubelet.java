package io.nodewright.simulation.node;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.Times;
import io.nodewright.simulation.controller.NodeLeases;
import io.nodewright.simulation.controller.Taints;
import io.nodewright.simulation.fault.FaultCounts;
import io.nodewright.simulation.fault.FaultPlan;
import io.nodewright.simulation.fault.PodInfo;
import io.nodewright.simulation.server.ApiClient;
import io.nodewright.simulation.server.ApiServer;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.DeleteRequest;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.server.Metadata;
import io.nodewright.simulation.server.ObjectPart;
import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// The kubelet of one machine. It runs the Pods bound to its node, and reports their status and the
/// node's.
public final class Kubelet {

  private static final Duration WATCH_DELAY = Duration.ofMillis(20);
  private static final Duration REMOVAL = Duration.ofMillis(100);

  private final Machine machine;
  private final ApiServer server;
  private final ApiClient client;
  private final EventQueue queue;
  private final FaultPlan faults;
  private final FaultCounts counts;
  private final NodeLeases leases;
  private final NodeStatusWriter nodeStatus;
  private final Map<String, PodWorker> workers = new LinkedHashMap<>();
  private final Map<ContainerRunner, Runnable> deferred = new LinkedHashMap<>();

  private boolean up;

  Kubelet(
      Machine machine,
      ApiServer server,
      EventQueue queue,
      FaultPlan faults,
      FaultCounts counts,
      NodeLeases leases) {
    this.machine = machine;
    this.server = server;
    this.client = server.as("kubelet/" + machine.name());
    this.queue = queue;
    this.faults = faults;
    this.counts = counts;
    this.leases = leases;
    this.nodeStatus = new NodeStatusWriter(machine, client, queue, this::now);
    server.subscribe(Kind.POD, this::podChanged);
  }

  public boolean up() {
    return up;
  }

  /// Starts the kubelet, either at boot or after a restart of the kubelet alone.
  public void start(boolean booted) {
    start(booted, Duration.ofMillis(200));
  }

  /// Starts the kubelet, which resumes its Pods immediately.
  ///
  /// @param statusAfter the delay before it updates the node's status
  public void start(boolean booted, Duration statusAfter) {
    if (up || !machine.on()) {
      return;
    }
    up = true;
    leases.renewed(node());
    nodeStatus.start(statusAfter);
    List<Runnable> waiting = new ArrayList<>(deferred.values());
    deferred.clear();
    waiting.forEach(Runnable::run);
    for (Pod pod : server.list(Kind.POD)) {
      if (node().equals(pod.getSpec().getNodeName())) {
        see(pod);
      }
    }
  }

  /// Stops the kubelet.
  ///
  /// @param containersToo whether running containers die too, as in a power loss. Otherwise they
  ///   continue, but no new ones start.
  public void stop(boolean containersToo) {
    if (up) {
      up = false;
      leases.stopped(node());
      nodeStatus.stop();
    }
    if (containersToo) {
      workers.values().forEach(PodWorker::drop);
      workers.clear();
      deferred.clear();
    }
    // Forget the Pods that an injected fault made the kubelet ignore, so a restart picks them up.
    workers.values().removeIf(PodWorker::ignored);
  }

  /// Evicts a Pod as under node pressure: its phase becomes Failed, with `DisruptionTarget`.
  ///
  /// @param reason such as `Evicted`, `Preempting` or `Terminated`
  public void evict(String pod, String reason) {
    Optional<PodWorker> work =
        server.get(Kind.POD, pod).map(each -> workers.get(each.getMetadata().getUid()));
    if (up && work.isPresent()) {
      counts.fired("pod evicted by its kubelet");
      work.get().evict(reason, "The node evicted the pod: " + reason);
    }
  }

  private void podChanged(Change<Pod> change) {
    Pod pod = change.object();
    if (!node().equals(pod.getSpec().getNodeName())) {
      return;
    }
    if (change.type() == Change.Type.DELETED) {
      PodWorker gone = workers.remove(pod.getMetadata().getUid());
      if (gone != null) {
        gone.vanished();
      }
      return;
    }
    Pod before = change.before();
    boolean relevant =
        before == null
            || !java.util.Objects.equals(
                before.getMetadata().getDeletionGracePeriodSeconds(),
                pod.getMetadata().getDeletionGracePeriodSeconds());
    if (relevant && up) {
      after(WATCH_DELAY, "kubelet sees a pod", () -> seeLatest(pod));
    }
  }

  private void seeLatest(Pod pod) {
    if (up) {
      server
          .get(Kind.POD, pod.getMetadata().getName())
          .filter(each -> each.getMetadata().getUid().equals(pod.getMetadata().getUid()))
          .ifPresent(this::see);
    }
  }

  private void see(Pod pod) {
    String uid = pod.getMetadata().getUid();
    PodWorker work = workers.get(uid);
    if (work == null) {
      work = new PodWorker(this, pod);
      workers.put(uid, work);
      begin(work, pod);
    }
    if (Metadata.deleting(pod)) {
      Long grace = pod.getMetadata().getDeletionGracePeriodSeconds();
      work.deleted(Duration.ofSeconds(grace == null ? 0 : grace));
    }
  }

  private void begin(PodWorker work, Pod pod) {
    if (PodWorker.terminal(pod)) {
      work.markFinished();
    } else if (pod.getStatus().getStartTime() == null) {
      work.admit();
    } else {
      Instant started = Times.parse(pod.getStatus().getStartTime()).orElse(Instant.EPOCH);
      work.takeOver(started.isBefore(machine.since()));
    }
  }

  void report(Pod pod, Function<Pod, PodStatus> status) {
    boolean there =
        server
            .get(Kind.POD, pod.getMetadata().getName())
            .filter(each -> each.getMetadata().getUid().equals(pod.getMetadata().getUid()))
            .isPresent();
    if (there) {
      client.edit(
          Kind.POD,
          pod.getMetadata().getName(),
          ObjectPart.STATUS,
          stored -> {
            stored.setStatus(status.apply(stored));
            return stored;
          });
    }
  }

  /// Runs the action now if the kubelet is up, or else when it restarts.
  void whenUp(ContainerRunner run, Runnable act) {
    if (up) {
      act.run();
    } else {
      deferred.put(run, act);
    }
  }

  /// Cancels the action that [#whenUp] queued for this Pod.
  void forget(ContainerRunner run) {
    deferred.remove(run);
  }

  void removeSoon(Pod pod) {
    after(REMOVAL, "remove a pod", () -> remove(pod));
  }

  private void remove(Pod pod) {
    String name = pod.getMetadata().getName();
    Optional<Pod> stored =
        server
            .get(Kind.POD, name)
            .filter(each -> each.getMetadata().getUid().equals(pod.getMetadata().getUid()));
    if (up && stored.isPresent()) {
      client.delete(Kind.POD, name, DeleteRequest.of(pod.getMetadata().getUid()).withGrace(0));
    }
  }

  /// Pulls the container's image if necessary, and returns whether it is available.
  boolean pull(PodInfo pod, Container container, int misses) {
    String image = NullDefaults.text(container.getImage());
    if (!host().images().needsRegistry(container)) {
      return true;
    }
    boolean there = faults.imageAvailable(pod, image, misses);
    if (there) {
      host().images().pulled(image);
    }
    return there;
  }

  boolean untoleratedTaint(Pod pod) {
    Optional<Node> node = server.get(Kind.NODE, node());
    return node.isPresent() && Taints.untolerated(node.get(), pod);
  }

  EventQueue.Entry after(Duration wait, String what, Runnable act) {
    return queue.after(wait.isNegative() ? Duration.ZERO : wait, what, act);
  }

  /// The time on this machine's clock.
  Instant now() {
    return queue.now().plus(faults.clockSkew(machine.name()));
  }

  Instant trueTime() {
    return queue.now();
  }

  String node() {
    return machine.name();
  }

  void reboot() {
    machine.reboot();
  }

  void powerOff() {
    machine.powerOff();
  }

  String bootId() {
    return machine.bootId();
  }

  Host host() {
    return machine.host();
  }

  ApiServer server() {
    return server;
  }

  FaultPlan faults() {
    return faults;
  }

  FaultCounts counts() {
    return counts;
  }
}
