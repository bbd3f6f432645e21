package io.nodewright.controller.reconcile;

import io.nodewright.controller.action.ActionRunner;
import io.nodewright.controller.action.RejectedCreates;
import io.nodewright.controller.cache.Caches;
import io.nodewright.controller.cache.SnapshotReader;
import io.nodewright.controller.port.Scheduler;
import io.nodewright.controller.publish.EventWriter;
import io.nodewright.controller.publish.OrphanedCordonEvents;
import io.nodewright.controller.publish.StatusWriter;
import io.nodewright.engine.Decision;
import io.nodewright.engine.DecisionCache;
import io.nodewright.engine.action.NodeActions;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.PublishedStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reconciles NodeWrights one at a time, so that each sees the work that the others have started.
public final class Reconciler {

  private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);
  private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
  private static final Duration MAX_RETRY = Duration.ofSeconds(60);

  private final Planner planner;
  private final BacklogLimit backlog;
  private DecisionCache decisionCache = new DecisionCache();
  private final Caches caches;
  private final SnapshotReader reader;
  private final ActionRunner runner;
  private final RejectedCreates refusals;

  private final EventWriter events;
  private final OrphanedCordonEvents orphans;
  private final StatusWriter statuses;
  private final ReconcileHooks hooks;
  private final Consumer<Decision> slotRequests;
  private final ReconcileThrottle throttle;
  private final Scheduler clock;
  private final Map<String, String> uids = new HashMap<>();
  private final Map<String, Integer> internalErrors = new HashMap<>();
  private final Map<String, PublishedStatus> lastStatus = new HashMap<>();

  /// The events already emitted for problems or waits that still last, keyed by NodeWright. Kept
  /// only in memory, so they are emitted again after a restart.
  private final Map<String, SortedMap<String, String>> emittedEvents = new HashMap<>();

  public Reconciler(
      Planner planner,
      BacklogLimit backlog,
      Caches caches,
      SnapshotReader reader,
      ActionRunner runner,
      RejectedCreates refusals,
      EventWriter events,
      StatusWriter statuses,
      ReconcileHooks hooks,
      Consumer<Decision> slotRequests,
      WorkQueue queue,
      Scheduler clock) {
    this.planner = planner;
    this.backlog = backlog;
    this.caches = caches;
    this.reader = reader;
    this.runner = runner;
    this.refusals = refusals;

    this.events = events;
    this.orphans = new OrphanedCordonEvents(events::record, clock);
    this.statuses = statuses;
    this.hooks = hooks;
    this.slotRequests = slotRequests;
    this.throttle = queue.throttle();
    this.clock = clock;
  }

  /// Reconciles one NodeWright. Call it only on the reconcile thread.
  ///
  /// @return when to requeue it; empty if something else will enqueue it
  public Optional<Duration> reconcile(String nodeWright) {
    if (runner.blocksReconcile(nodeWright)) {
      return Optional.empty();
    }
    try {
      return hooks.delay(nodeWright).or(() -> Optional.of(timed(nodeWright)));
    } catch (RuntimeException error) {
      return Optional.of(afterInternalError(nodeWright, error));
    }
  }

  private Duration timed(String nodeWright) {
    long begun = clock.nanoTime();
    try {
      return decide(nodeWright);
    } finally {
      Duration took = Duration.ofNanos(clock.nanoTime() - begun);
      throttle.reconcileTook(took);
      hooks.reconciled(took);
    }
  }

  private Duration decide(String nodeWright) {
    Instant now = clock.instant();
    forgetDeleted();
    boolean reporting = runner.ownSequenceRunning(nodeWright) || statuses.writing(nodeWright);
    // Read the busy nodes first, then the caches. A node stays busy until its writes are cached,
    // so the snapshot includes all writes to the nodes that are not busy.
    SortedMap<String, String> busy = hooks.busyNodes(nodeWright, runner.busyNodes());
    FleetSnapshot snapshot =
        reader.read(busy, refusals.current(caches::ownersExist), emittedEvents);
    int maxStarts = maxStarts(snapshot, nodeWright, now);
    Decision decision = planner.decide(snapshot, nodeWright, now, decisionCache, maxStarts);
    if (reporting && actsOnDroppedMember(decision)) {
      return FIRST_RETRY;
    }

    emittedEvents.put(nodeWright, decision.emittedEvents());
    reader.watchPods(decision);
    orphans.scan(snapshot);
    runner.startNodes(decision);
    // Actions on the NodeWright would conflict with the status write in flight, so skip them. The
    // NodeWright is requeued when that write ends.
    if (reporting) {
      decision.stageEvents().forEach(events::record);
    } else {
      lastStatus.put(nodeWright, decision.status());
      runner.startOwn(decision);
    }
    hooks.decided(snapshot, decision);
    slotRequests.accept(decision);
    internalErrors.remove(nodeWright);
    Duration pause = Duration.between(now, decision.requeueAt());
    return pause.compareTo(ReconcileThrottle.MIN_INTERVAL) < 0
        ? ReconcileThrottle.MIN_INTERVAL
        : pause;
  }

  /// How many nodes may start. Fewer start while a status write is slow, to relieve the API server.
  private int maxStarts(FleetSnapshot snapshot, String nodeWright, Instant now) {
    BacklogLimit allowed = statuses.slow(nodeWright) ? backlog.reduced() : backlog;
    return allowed.capacity(
        snapshot.jobs().values(), nodeWright, runner.writingNodes(nodeWright), now);
  }

  /// Whether the decision acts on a node that an in-flight status write removes from the batch.
  /// This happens if a node is reset just after it completes. Such a node must not start yet.
  private boolean actsOnDroppedMember(Decision decision) {
    PublishedStatus inFlight = lastStatus.getOrDefault(decision.nodeWright(), PublishedStatus.NONE);
    return decision.nodes().stream()
        .map(NodeActions::node)
        .anyMatch(
            node ->
                decision.status().nodePriority().containsKey(node)
                    && !inFlight.nodePriority().containsKey(node));
  }

  /// Drops the state of deleted NodeWrights, also if another has taken the name. This is driven by
  /// the cache, not by delete events, because such an event can race with our last write.
  private void forgetDeleted() {
    SortedMap<String, NodeWrightView> cached = caches.nodeWrights().views();
    Set<String> nodeWrights = new HashSet<>();
    uids.keySet().retainAll(cached.keySet());
    cached.forEach(
        (name, view) -> {
          if (view.uid().equals(uids.put(name, view.uid()))) {
            nodeWrights.add(name);
          }
        });
    emittedEvents.keySet().retainAll(nodeWrights);
    internalErrors.keySet().retainAll(nodeWrights);
    lastStatus.keySet().retainAll(nodeWrights);
    statuses.retain(nodeWrights);
  }

  /// Logs an internal error once and backs off. Other NodeWrights are unaffected.
  private Duration afterInternalError(String nodeWright, RuntimeException error) {
    int times = internalErrors.merge(nodeWright, 1, Integer::sum);
    decisionCache = new DecisionCache(); // the failed reconcile may have corrupted the cache
    (times == 1 ? LOG.atError() : LOG.atDebug())
        .addKeyValue("nodewright", nodeWright)
        .setCause(error)
        .log("reconcile failed with an internal error; retrying with back-off");
    hooks.internalError(error);
    Duration retry = FIRST_RETRY.multipliedBy(1L << Math.min(times - 1, 6));
    return retry.compareTo(MAX_RETRY) > 0 ? MAX_RETRY : retry;
  }
}
