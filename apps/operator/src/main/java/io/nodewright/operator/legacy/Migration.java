package io.nodewright.operator.legacy;

import io.nodewright.api.legacy.LegacyKind;
import io.nodewright.api.legacy.MigrationHold;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the migration from the Skyhook API, and decides which reconciles must wait for it.
public final class Migration implements AutoCloseable {

  /// How often to recheck whether the migration still blocks reconciles. A check only reads caches.
  public static final Duration RECHECK = Duration.ofSeconds(1);

  private static final Duration DISCOVERY_INTERVAL = Duration.ofSeconds(30);
  private static final Logger LOG = LoggerFactory.getLogger(Migration.class);

  private final MigrationContext context;
  private final SkyhookStateMigrator state;
  private final MigrationHoldReporter reporter;
  private final Map<String, Takeover> takeoversByUid = new ConcurrentHashMap<>();
  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("migration").factory());

  /// Null until API discovery and the first list have shown which legacy objects exist.
  private volatile @Nullable MirrorReconcilerRunner mirrors;

  private volatile boolean occupiedNodesKnown;
  private @Nullable MigrationHold unreadable;
  private Instant nextDiscovery = Instant.MIN;
  private int discoveryFailures;

  /// Creates the migration without sending a request. No NodeWright is reconciled before [#start].
  public Migration(MigrationContext context) {
    this.context = context;
    this.state = new SkyhookStateMigrator(context);
    this.reporter = new MigrationHoldReporter(context);
  }

  /// Starts in the background. The legacy CRDs may be installed or removed at any time.
  public void start() {
    if (context.settings().legacyEnabled()) {
      threads.execute(this::run);
    } else {
      mirrors = new MirrorReconcilerRunner(context, Set.of());
      LOG.info("Skyhook migration is off: LEGACY_ENABLED is false");
    }
  }

  /// Whether a NodeWright may be reconciled now. Call this before taking the cluster snapshot.
  ///
  /// All NodeWrights wait while any Skyhook is being migrated, because ordering and the
  /// runtime-required taint depend on every NodeWright. A migration step that keeps failing does
  /// not hold up the other NodeWrights.
  public boolean mayReconcile(String nodeWright) {
    return context.caches().nodeWrights().view(nodeWright).map(this::mayReconcile).orElse(true);
  }

  private boolean mayReconcile(NodeWrightView nodeWright) {
    MirrorReconcilerRunner current = mirrors;
    if (current == null || held(current) || current.pending()) {
      return false;
    }
    return !current.servesSkyhooks()
        || (occupiedNodesKnown()
            && takeover(nodeWright).mayReconcile(nodeWright)
            && !adopting(current));
  }

  /// Returns `busy`, the nodes that the engine must skip, plus the nodes that still run Skyhook
  /// package pods.
  public SortedMap<String, String> withOccupiedNodes(SortedMap<String, String> busy) {
    SortedMap<String, String> all = new TreeMap<>(busy);
    for (Takeover takeover : takeoversByUid.values()) {
      takeover.occupiedNodes().forEach(node -> all.putIfAbsent(node, ""));
    }
    return all;
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }

  private static boolean held(MirrorReconcilerRunner mirrors) {
    return mirrors.skyhookStatuses().values().stream().anyMatch(MigrationHold::unfinished);
  }

  /// Whether the state of any Skyhook is still being copied to its NodeWright. Skyhooks with an
  /// empty status are ignored, because they never ran on a node.
  private boolean adopting(MirrorReconcilerRunner current) {
    return current.skyhookStatuses().entrySet().stream()
        .filter(skyhook -> !skyhook.getValue().isEmpty())
        .flatMap(skyhook -> context.caches().nodeWrights().view(skyhook.getKey()).stream())
        .anyMatch(nodeWright -> takeover(nodeWright).adopting());
  }

  /// Whether all nodes with running Skyhook pods are known. Such pods can outlive their Skyhook and
  /// are found only during adoption, so this is false until the initial adoptions have ended.
  private boolean occupiedNodesKnown() {
    if (!occupiedNodesKnown) {
      List<Takeover> started =
          context.caches().nodeWrights().views().values().stream().map(this::takeover).toList();
      occupiedNodesKnown = started.stream().noneMatch(Takeover::adopting);
    }
    return occupiedNodesKnown;
  }

  private Takeover takeover(NodeWrightView nodeWright) {
    return takeoversByUid.computeIfAbsent(
        nodeWright.uid(),
        _ -> {
          Takeover takeover = new Takeover(context, state, nodeWright, this::active);
          threads.execute(takeover);
          return takeover;
        });
  }

  private boolean active() {
    MirrorReconcilerRunner current = mirrors;
    return context.leading().getAsBoolean() && current != null && !held(current);
  }

  private void run() {
    try {
      while (true) {
        if (Instant.now().isAfter(nextDiscovery)) {
          discover();
        }
        if (context.leading().getAsBoolean()) {
          reportHolds();
        }
        takeoversByUid.values().removeIf(Takeover::abandoned);
        Thread.sleep(RECHECK);
      }
    } catch (InterruptedException e) {
      stopMirrors();
      Thread.currentThread().interrupt();
    }
  }

  private void discover() {
    try {
      Set<LegacyKind> served = MirrorReconcilerRunner.served(context);
      MirrorReconcilerRunner current = mirrors;
      if (current == null || !current.watches(served)) {
        stopMirrors();
        mirrors = new MirrorReconcilerRunner(context, served);
        LOG.info(
            "Skyhook migration is {}",
            served.isEmpty() ? "off: the legacy CRDs are not installed" : "on");
        context.reconcileAll().run();
      }
      unreadable = null;
      discoveryFailures = 0;
      nextDiscovery = Instant.now().plus(DISCOVERY_INTERVAL);
    } catch (RuntimeException e) {
      discoveryFailures++;
      if (RetryPolicy.persistent(e, discoveryFailures)) {
        unreadable = MigrationHold.unreadable(MigrationContext.describe(e));
      }
      // Cap the back-off at a few seconds, because every reconcile may be waiting for discovery.
      nextDiscovery = Instant.now().plus(RetryPolicy.backOff(Math.min(discoveryFailures, 3)));
    }
  }

  private void stopMirrors() {
    MirrorReconcilerRunner running = mirrors;
    mirrors = null;
    if (running != null) {
      running.close();
    }
  }

  private void reportHolds() {
    MirrorReconcilerRunner current = mirrors;
    Optional<MigrationHold> onAll =
        current == null
            ? Optional.ofNullable(unreadable)
            : MigrationHold.ofSkyhooks(current.skyhookStatuses());
    onAll.ifPresent(reporter::log);
    for (NodeWrightView each : context.caches().nodeWrights().views().values()) {
      onAll
          .or(() -> Optional.ofNullable(takeoversByUid.get(each.uid())).flatMap(Takeover::hold))
          .ifPresent(hold -> reporter.publish(each, hold));
    }
  }
}
