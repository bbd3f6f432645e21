package io.nodewright.controller;

import io.nodewright.api.seen.WatchedPods;
import io.nodewright.controller.action.ActionDispatcher;
import io.nodewright.controller.action.ActionRunner;
import io.nodewright.controller.action.RejectedCreates;
import io.nodewright.controller.cache.CacheVerifier;
import io.nodewright.controller.cache.Caches;
import io.nodewright.controller.cache.DeletionVerifier;
import io.nodewright.controller.cache.InitialSync;
import io.nodewright.controller.cache.JobReads;
import io.nodewright.controller.cache.LiveReadQueue;
import io.nodewright.controller.cache.MaintenancePolicyCache;
import io.nodewright.controller.cache.PodCaches;
import io.nodewright.controller.cache.SnapshotReader;
import io.nodewright.controller.cache.WorkloadCache;
import io.nodewright.controller.labels.NodeLabelLoop;
import io.nodewright.controller.maintenance.HealthMonitor;
import io.nodewright.controller.maintenance.MaintenanceLoop;
import io.nodewright.controller.port.HealthProbe;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Scheduler;
import io.nodewright.controller.port.WriteFence;
import io.nodewright.controller.publish.EventWriter;
import io.nodewright.controller.publish.RejectedCreateEvents;
import io.nodewright.controller.publish.StatusWriter;
import io.nodewright.controller.reconcile.BacklogLimit;
import io.nodewright.controller.reconcile.Planner;
import io.nodewright.controller.reconcile.ReconcileHooks;
import io.nodewright.controller.reconcile.Reconciler;
import io.nodewright.controller.reconcile.Watchdog;
import io.nodewright.controller.reconcile.WorkQueue;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.snapshot.FleetSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/// The controller of one operator replica. The operator or simulator elects the leader.
public final class Controller {
  private final KubeApi api;
  private final Scheduler scheduler;
  private final String namespace;
  private final WriteFence fence;
  private final Watchdog watchdog;
  private final WorkQueue queue;
  private final Caches caches;
  private final InitialSync initialSync;
  private final PodCaches podCaches;
  private final WatchedPods pods;
  private final WorkloadCache workloads;
  private final EventWriter events;
  private final ActionRunner runner;
  private final Reconciler reconciler;
  private final CacheVerifier verifier;
  private final Duration resyncInterval;
  private final MaintenancePolicyCache policies;
  private final MaintenanceLoop maintenance;
  private volatile boolean synced;
  private volatile boolean stopping;

  /// Creates the components. Starts no task and sends no request.
  ///
  /// @param fence allows writes only while this replica leads; the same instance that `api` checks
  public Controller(
      KubeApi api,
      Scheduler scheduler,
      WriteFence fence,
      ControllerSettings settings,
      Planner planner,
      HealthProbe probe,
      ReconcileHooks hooks) {
    this.api = api;
    this.scheduler = scheduler;
    this.fence = fence;
    namespace = settings.jobs().namespace();
    resyncInterval = settings.engine().idleInterval();
    watchdog = new Watchdog(scheduler::nanoTime, settings.stallTimeout(), resyncInterval);
    queue = new WorkQueue(scheduler, watchdog);
    LiveReadQueue liveReads = new LiveReadQueue(scheduler, queue::enqueueAll);
    caches = new Caches(queue, new DeletionVerifier(api, namespace, liveReads, this::caches));
    JobReads jobReads = new JobReads(api, namespace, this::caches);
    initialSync = new InitialSync(jobReads, liveReads, fence::term);
    podCaches = new PodCaches(api, namespace, queue::enqueueAll);
    pods = new WatchedPods(podCaches, queue, scheduler);
    workloads = new WorkloadCache(api, namespace, scheduler, queue::enqueueAll);
    queue.onRound(this::stopUnusedWatches);
    events = new EventWriter(api, scheduler, settings.instance());
    RejectedCreates refusals =
        new RejectedCreates(scheduler, new RejectedCreateEvents(events, caches));
    StatusWriter statuses = new StatusWriter(api, scheduler, caches, queue);
    ActionDispatcher performer =
        new ActionDispatcher(
            api,
            scheduler,
            caches,
            pods,
            refusals,
            settings.jobs(),
            settings.serviceAccount(),
            statuses,
            events);
    runner = new ActionRunner(performer, scheduler, queue, hooks::internalError);
    policies = new MaintenancePolicyCache(api, scheduler, namespace, fence::term, this::enqueueAll);
    verifier = new CacheVerifier(api, scheduler, namespace, liveReads, this::active);
    caches.verifyWith(verifier, jobReads);
    policies.verifyWith(verifier);
    SnapshotReader reader =
        new SnapshotReader(settings.engine(), caches, pods, workloads, policies);
    Supplier<Optional<FleetSnapshot>> snapshots =
        () -> active() ? Optional.of(reader.withoutPods(runner.busyNodes())) : Optional.empty();
    maintenance =
        new MaintenanceLoop(
            scheduler,
            policies,
            new HealthMonitor(api, scheduler, caches, probe, queue),
            snapshots,
            events,
            hooks::internalError);
    queue.onRound(
        new NodeLabelLoop(
                api,
                scheduler,
                caches,
                namespace,
                snapshots,
                queue::enqueueAll,
                hooks::internalError)
            ::wake);
    reconciler =
        new Reconciler(
            planner,
            new BacklogLimit(settings.maxBacklog()),
            caches,
            reader,
            runner,
            refusals,
            events,
            statuses,
            hooks,
            maintenance::decided,
            queue,
            scheduler);
    queue.connect(this::toReconcile, this::reconcile);
  }

  /// Starts the watches. The result completes when they have synced.
  public CompletableFuture<Void> startWatches() {
    return caches.watch(api, namespace);
  }

  /// Allows reconciles. Call it once, when all caches have synced.
  public void cachesSynced() {
    synced = true;
    queue.resyncEvery(resyncInterval);
    verifier.start();
    queue.enqueueAll();
  }

  /// Call this each time the replica becomes the leader. Reconciles resume once the Jobs that the
  /// previous leader created are cached.
  public void startedLeading() {
    scheduler.onReconcileThread(reconciler::startedLeading);
    initialSync.begin();
    policies.startedLeading();
  }

  /// Requests a reconcile of every NodeWright and MaintenancePolicy.
  public void enqueueAll() {
    maintenance.wake();
    queue.enqueueAll();
  }

  /// Whether this replica is the leader and its caches have synced, so that it may reconcile.
  public boolean active() {
    return synced && !stopping && fence.isOpen() && initialSync.done() && policies.synced();
  }

  /// Whether the reconcile loop is idle or making progress.
  public boolean healthy() {
    return watchdog.healthy(caches.nodeWrights().views().keySet(), synced && fence.isOpen());
  }

  /// How many cache entries a live read has corrected, by kind.
  public SortedMap<String, Long> cacheCorrections() {
    return verifier.corrections();
  }

  /// The informer caches. Other code that writes to the cluster must store the responses here.
  public Caches caches() {
    return caches;
  }

  /// The MaintenancePolicies; none unless this replica is active.
  public List<MaintenancePolicyView> maintenancePolicies() {
    return active() ? List.copyOf(policies.views().values()) : List.of();
  }

  /// The depth of each queue, by its name in the `workqueue_depth` metric.
  public Map<String, IntSupplier> queueDepths() {
    return Map.of("passes", queue::waiting, "writes", runner::running, "events", events::waiting);
  }

  /// Starts no further reconcile or action, and waits up to `timeout` for requests in flight.
  public void stop(Duration timeout) throws InterruptedException {
    stopping = true;
    runner.stop(timeout);
    pods.close();
    podCaches.close();
    workloads.retain(Set.of());
  }

  Optional<Duration> reconcile(String nodeWright) {
    return reconciler.reconcile(nodeWright);
  }

  private Set<String> toReconcile() {
    return active() ? caches.nodeWrights().views().keySet() : Set.of();
  }

  /// Stops the pod watches that no NodeWright needs any more. Reconciles normally update the
  /// watches, but no reconcile runs after a NodeWright is deleted or leadership is lost.
  private void stopUnusedWatches() {
    Set<String> nodeWrights = toReconcile();
    pods.retain(nodeWrights);
    workloads.retain(nodeWrights);
  }
}
