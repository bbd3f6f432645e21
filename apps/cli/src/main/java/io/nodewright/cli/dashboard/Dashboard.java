package io.nodewright.cli.dashboard;

import io.nodewright.cli.cluster.ApiClient;
import io.nodewright.cli.cluster.OperatorDeployment;
import io.nodewright.cli.cluster.OperatorDiscovery;
import io.nodewright.cli.cluster.WatchCache;
import io.nodewright.cli.explain.Explanation;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Supplies the dashboard's data from watches. The engine runs only while a browser is polling.
public final class Dashboard implements AutoCloseable {

  private static final Duration MIN_AGE = Duration.ofMillis(500);

  /// The state is recomputed after this long even without a change, because wait reasons depend on
  /// time.
  private static final Duration MAX_AGE = Duration.ofSeconds(5);

  private final ApiClient api;
  private final String namespace;
  private final @Nullable OperatorDeployment operator;
  private final WatchCache cluster;
  private final WatchCache events;
  private final ReentrantLock refreshing = new ReentrantLock();
  private volatile @Nullable CachedFleet cached;

  private record CachedFleet(DashboardSnapshot fleet, long revision, Instant keepUntil) {
    boolean expired(Instant now) {
      return now.isAfter(keepUntil.plus(MAX_AGE));
    }
  }

  public Dashboard(ApiClient api, OperatorDiscovery operators) {
    this.api = api;
    this.namespace = operators.namespace();
    this.operator = operators.deployment().orElse(null);
    this.cluster = new WatchCache(api);
    this.events = new WatchCache(api);
  }

  String page() {
    return Templates.render("page", Map.of("context", api.context()));
  }

  String activity(ViewQuery query) {
    DashboardSnapshot fleet = recentFleet();
    if (!fleet.snapshot().nodes().containsKey(query.node())) {
      return "";
    }
    try (WatchCache.CachedLister read = events.read()) {
      return Templates.render(
          "activity", NodeActivity.read(api, namespace, read, fleet, query.node()));
    }
  }

  /// Like [#fleet], but accepts a snapshot that is a few seconds old, so that a click does not wait
  /// for the engine.
  DashboardSnapshot recentFleet() {
    CachedFleet current = cached;
    return current == null || current.expired(Instant.now()) ? fleet() : current.fleet();
  }

  /// The cached view of all rollouts. While one request refreshes it, others get the old one.
  DashboardSnapshot fleet() {
    CachedFleet previous = cached;
    if (previous != null && refreshing.isLocked()) {
      return previous.fleet();
    }
    refreshing.lock();
    try {
      CachedFleet current = cached;
      if (current == null || stale(current, Instant.now())) {
        current = refresh();
        cached = current;
      }
      return current.fleet();
    } finally {
      refreshing.unlock();
    }
  }

  private boolean stale(CachedFleet current, Instant now) {
    return now.isAfter(current.keepUntil())
        && (current.revision() != cluster.revision() || current.expired(now));
  }

  private CachedFleet refresh() {
    long revision = cluster.revision();
    try (WatchCache.CachedLister read = cluster.read()) {
      DashboardSnapshot fleet =
          DashboardSnapshot.of(
              Explanation.read(read, namespace, operator),
              read,
              RolloutCommands.flags(api.context(), namespace),
              Instant.now());
      return new CachedFleet(fleet, revision, Instant.now().plus(MIN_AGE));
    }
  }

  @Override
  public void close() {
    cluster.close();
    events.close();
  }
}
