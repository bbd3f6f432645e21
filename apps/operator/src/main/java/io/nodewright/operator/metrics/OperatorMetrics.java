package io.nodewright.operator.metrics;

import io.nodewright.engine.Decision;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The registry of all the operator's metrics, about NodeWrights and about the process itself.
public final class OperatorMetrics {

  static final String CONTENT_TYPE = PrometheusTextFormatWriter.CONTENT_TYPE;

  private static final double NANOS = 1e9;
  private static final double[] RECONCILE_BUCKETS = {0.001, 0.005, 0.02, 0.1, 0.5, 2, 10};

  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final PrometheusTextFormatWriter text = PrometheusTextFormatWriter.create();
  private final NodeWrightMetrics nodeWrights;
  private final DurationMetrics durations;
  private final Map<String, IntSupplier> queues = new ConcurrentSkipListMap<>();
  private final Histogram reconcileDurations =
      Histogram.builder()
          .name("operator_pass_duration_seconds")
          .help("Duration of reconciles.")
          .classicOnly()
          .classicUpperBounds(RECONCILE_BUCKETS)
          .build();

  /// @param legacy whether to also export the deprecated `skyhook_` aliases
  /// @param exists whether a NodeWright of that name exists
  /// @param lease the name of the leader election Lease
  public OperatorMetrics(
      boolean legacy,
      BooleanSupplier leads,
      Predicate<String> exists,
      String lease,
      RequestCounter requests) {
    nodeWrights = new NodeWrightMetrics(legacy, leads, exists);
    registry.register(nodeWrights);
    durations = new DurationMetrics(exists);
    registry.register(durations);
    registry.register(reconcileDurations);
    registry.register(requests.requests());
    registry.register(
        GaugeWithCallback.builder()
            .name("workqueue_depth")
            .help("Queued or running reconciles (passes), action sequences (writes) and events.")
            .labelNames("name")
            .callback(state -> queues.forEach((name, depth) -> state.call(depth.getAsInt(), name)))
            .build());
    registry.register(
        GaugeWithCallback.builder()
            .name("leader_election_master_status")
            .help("1 while this replica is the leader.")
            .labelNames("name")
            .callback(state -> state.call(leads.getAsBoolean() ? 1 : 0, lease))
            .build());
  }

  /// Exports a queue's depth as `workqueue_depth`.
  ///
  /// @param depth the number of queued and running items
  public void watchQueue(String name, IntSupplier depth) {
    queues.put(name, depth);
  }

  /// Exports the number of corrected cache entries, by kind.
  public void watchCacheCorrections(Supplier<? extends Map<String, Long>> corrections) {
    registry.register(
        CounterWithCallback.builder()
            .name("operator_cache_corrections_total")
            .help("Cache entries that a live read corrected because their watch did not.")
            .labelNames("kind")
            .callback(
                state ->
                    corrections
                        .get()
                        .forEach((kind, count) -> state.call(count.doubleValue(), kind)))
            .build());
  }

  /// Publishes the status of these MaintenancePolicies from now on.
  public void watchPolicies(Supplier<List<MaintenancePolicyView>> policies) {
    new MaintenanceMetrics(registry, policies).register();
  }

  /// Registers the metrics of notifications and silences. Call it once.
  public DeliveryMetrics deliveries() {
    return new DeliveryMetrics(registry);
  }

  /// Registers the JVM metrics. This is slow, so the constructor does not do it.
  public void watchJvm() {
    JvmMetrics.builder().register(registry);
  }

  /// Updates a NodeWright's metrics from the result of a reconcile.
  public void decided(FleetSnapshot seen, Decision decision) {
    nodeWrights.decided(seen, decision);
    durations.decided(seen, decision);
  }

  /// Drops the series left from an earlier term as leader, which are stale.
  public void startedLeading() {
    nodeWrights.forget();
  }

  public void recordReconcile(Duration duration) {
    reconcileDurations.observe(duration.toNanos() / NANOS);
  }

  /// Writes all metrics in the Prometheus text format.
  void write(OutputStream out) throws IOException {
    text.write(out, registry.scrape(), EscapingScheme.UNDERSCORE_ESCAPING);
  }
}
