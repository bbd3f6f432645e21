package io.nodewright.controller.labels;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.Keys;
import io.nodewright.api.node.JsonPatch;
import io.nodewright.api.node.LabelPatches;
import io.nodewright.api.node.NodePatches;
import io.nodewright.api.node.NodeViews;
import io.nodewright.api.node.TaintPatches;
import io.nodewright.api.pod.OperatorPodViews;
import io.nodewright.controller.cache.Caches;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.NotLeaderException;
import io.nodewright.controller.port.Query;
import io.nodewright.controller.port.Ref;
import io.nodewright.controller.port.RequestFailure;
import io.nodewright.controller.port.Scheduler;
import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.internal.shared.CordonDecision;
import io.nodewright.engine.internal.shared.PendingTaint;
import io.nodewright.engine.labels.NodeLabels;
import io.nodewright.engine.labels.OperatorFallback;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Corrects, in the background, the node labels that all NodeWrights share. Rollouts normally set
/// them. This loop covers a deleted or disabled NodeWright, a deselected node and an edited label.
/// It also stops fallback replicas (extra operator pods run during a drain) that are no longer
/// needed, removes the taints of NodeWrights that went without their finalizer, and ends the
/// cordons that deleted NodeWrights have left for a quarantine.
public final class NodeLabelLoop {
  private static final Logger LOG = LoggerFactory.getLogger(NodeLabelLoop.class);

  /// Gives rollouts time to set the labels themselves, which leaves little to correct.
  private static final Duration DELAY = Duration.ofSeconds(3);

  private static final Duration BACK_OFF = Duration.ofSeconds(30);

  private final KubeApi api;
  private final Scheduler scheduler;
  private final Caches caches;
  private final Query<Pod> operatorPods;
  private final Supplier<Optional<FleetSnapshot>> snapshots;
  private final Consumer<RuntimeException> internalErrors;
  private final Runnable written;
  private final AtomicInteger requests = new AtomicInteger();

  /// Starts nothing until [#wake] is called.
  ///
  /// @param snapshots empty unless this replica is the leader and its caches have synced
  /// @param written called after each write, to enqueue NodeWrights whose selectors may use these
  ///   labels
  public NodeLabelLoop(
      KubeApi api,
      Scheduler scheduler,
      Caches caches,
      String namespace,
      Supplier<Optional<FleetSnapshot>> snapshots,
      Runnable written,
      Consumer<RuntimeException> internalErrors) {
    this.written = written;
    this.api = api;
    this.scheduler = scheduler;
    this.caches = caches;
    this.operatorPods = Query.in(namespace, Pod.class).withLabel(Keys.OPERATOR_POD);
    this.snapshots = snapshots;
    this.internalErrors = internalErrors;
  }

  /// Requests a check of all nodes, without blocking.
  public void wake() {
    if (requests.getAndIncrement() == 0) {
      scheduler.after(DELAY, this::run);
    }
  }

  private void run() {
    int served = requests.get();
    boolean succeeded = false;
    try {
      succeeded = snapshots.get().map(this::round).orElse(true);
    } catch (NotLeaderException e) {
      succeeded = true; // no retry is needed: the next leader checks all nodes
    } catch (KubernetesClientException e) {
      LOG.atWarn()
          .addKeyValue("error", e.getMessage())
          .log("failed to read a Node or the operator's pods; retrying");
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("labeling nodes failed with an internal error; retrying");
      internalErrors.accept(e);
    }
    if (!succeeded) {
      scheduler.after(BACK_OFF, this::run);
    } else if (requests.addAndGet(-served) > 0) {
      scheduler.after(DELAY, this::run);
    }
  }

  /// Corrects the labels of all nodes. Returns false if the API server denied a write.
  private boolean round(FleetSnapshot snapshot) {
    boolean succeeded = true;
    for (String name : snapshot.nodes().keySet()) {
      succeeded &= summarize(snapshot, name);
    }
    for (NodeView node : snapshot.nodes().values()) {
      List<Taint> orphaned = PendingTaint.orphaned(node, snapshot.nodeWrights().keySet());
      succeeded &=
          orphaned.isEmpty() || send(node.name(), TaintPatches.removePending(node, orphaned));
      succeeded &= !dueForRelease(node) || releaseLeftCordon(node);
    }
    if (snapshot.nodes().values().stream().anyMatch(OperatorFallback::isOn)) {
      succeeded &= stopFallbacks();
      wake(); // poll, because the operator's pods are not watched
    }
    return succeeded;
  }

  /// Corrects one node's labels. The snapshot `first` goes stale while a large cluster is checked,
  /// so any correction that it calls for is recomputed from a new snapshot.
  private boolean summarize(FleetSnapshot first, String name) {
    if (summary(first, name).isEmpty()) {
      return true;
    }
    return snapshots
        .get()
        .flatMap(snapshot -> summary(snapshot, name).map(edit -> patch(snapshot, name, edit)))
        .orElse(true);
  }

  private Optional<NodeEdit.Relabel> summary(FleetSnapshot snapshot, String name) {
    return Optional.ofNullable(snapshot.nodes().get(name))
        .filter(_ -> !snapshot.busyNodes().containsKey(name))
        .flatMap(node -> NodeLabels.summary(snapshot, node, Map.of(), scheduler.instant()));
  }

  private static boolean dueForRelease(NodeView node) {
    return node.marks().uncordonOwed()
        && CordonDecision.ofLeftCordon(node) == CordonDecision.RELEASE;
  }

  /// Decides again on the live Node, because the cached resourceVersion misses the heartbeats.
  private boolean releaseLeftCordon(NodeView cached) {
    return caches
        .nodes()
        .refresh(api, Ref.node(cached.name()), cached.uid())
        .map(new NodeViews()::of)
        .filter(NodeLabelLoop::dueForRelease)
        .map(live -> send(live.name(), NodePatches.releaseLeftCordon(live)))
        .orElse(true);
  }

  private boolean stopFallbacks() {
    List<Pod> pods = api.list(operatorPods);
    List<OperatorFallback.Replica> replicas = OperatorPodViews.replicas(pods);
    FleetSnapshot snapshot = snapshots.get().orElse(null);
    if (snapshot == null) {
      return true;
    }
    boolean succeeded = true;
    for (NodeView node : snapshot.nodes().values()) {
      // If the operator's Deployment has no pods, it was scaled to zero, so stop every fallback.
      if (OperatorFallback.isOn(node)
          && !snapshot.busyNodes().containsKey(node.name())
          && (pods.isEmpty() || !OperatorFallback.needed(snapshot, node, replicas))) {
        succeeded &= patch(snapshot, node.name(), OperatorFallback.stop(scheduler.instant()));
      }
    }
    return succeeded;
  }

  private boolean patch(FleetSnapshot snapshot, String name, NodeEdit.Relabel edit) {
    JsonPatch patch =
        LabelPatches.of(
            Objects.requireNonNull(snapshot.nodes().get(name)),
            edit,
            snapshot.nodeWrights().keySet());
    return send(name, patch);
  }

  private boolean send(String name, JsonPatch patch) {
    try {
      caches.nodes().write(() -> api.patch(Ref.node(name), PatchType.JSON, patch.json()));
      written.run();
      return true;
    } catch (KubernetesClientException e) {
      RequestFailure failure = RequestFailure.of(e);
      boolean denied = failure.kind() == RequestFailure.Kind.REFUSED;
      (denied ? LOG.atWarn() : LOG.atDebug())
          .addKeyValue("node", name)
          .addKeyValue("error", failure.message())
          .log("failed to update the node's labels or taints; retrying");
      wake();
      return !denied;
    }
  }
}
