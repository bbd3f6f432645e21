package io.nodewright.controller.cache;

import io.nodewright.api.seen.WatchedPods;
import io.nodewright.engine.Decision;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.PodsSeen;
import io.nodewright.engine.snapshot.Refusal;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Builds snapshots from the caches. Unchanged maps are shared with the previous snapshot.
public final class SnapshotReader {

  private final EngineSettings settings;
  private final Caches caches;
  private final WatchedPods pods;
  private final WorkloadCache workloads;
  private final MaintenancePolicyCache policies;

  public SnapshotReader(
      EngineSettings settings,
      Caches caches,
      WatchedPods pods,
      WorkloadCache workloads,
      MaintenancePolicyCache policies) {
    this.workloads = workloads;
    this.policies = policies;
    this.pods = pods;
    this.settings = settings;
    this.caches = caches;
  }

  /// Starts or stops pod watches, so that later snapshots contain the pods that the decision
  /// requests.
  public void watchPods(Decision decision) {
    pods.want(decision.nodeWright(), decision.podsWanted());
    workloads.want(decision.nodeWright(), decision.workloadsWanted());
  }

  /// Takes a snapshot.
  ///
  /// @param busyNodes the nodes with actions in progress. Read them before this call, so that the
  ///   snapshot includes every write to the nodes that are not busy.
  /// @param emittedEvents the `emittedEvents` of each NodeWright's last decision, keyed by its name
  public FleetSnapshot read(
      SortedMap<String, String> busyNodes,
      Map<JobKey, Refusal> refusals,
      Map<String, SortedMap<String, String>> emittedEvents) {
    pods.guard(caches.nodeWrights().views().values());
    return snapshot(busyNodes, refusals, pods.seen().with(workloads.snapshot()), emittedEvents);
  }

  /// A snapshot without workload pods, for the background loops. Safe to call during a reconcile.
  public FleetSnapshot withoutPods(SortedMap<String, String> busyNodes) {
    return snapshot(busyNodes, Map.of(), PodsSeen.NONE, Map.of());
  }

  private FleetSnapshot snapshot(
      SortedMap<String, String> busyNodes,
      Map<JobKey, Refusal> refusals,
      PodsSeen podsSeen,
      Map<String, SortedMap<String, String>> emittedEvents) {
    return new FleetSnapshot(
        settings,
        caches.nodes().views(),
        caches.nodeWrights().views(),
        caches.policies().views(),
        caches.jobsByNode(),
        caches.configMaps().views(),
        caches.metadata().views(),
        refusals,
        busyNodes,
        podsSeen,
        new TreeMap<>(emittedEvents),
        policies.views(),
        caches.revisions().views());
  }
}
