package io.nodewright.operator.metrics;

import io.nodewright.engine.Decision;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.PolicyView;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/// Collects the metrics of all NodeWrights. Each reconcile replaces all series of its NodeWright,
/// so none goes stale. Nothing is exported for a deleted NodeWright, or while this replica is not
/// the leader.
final class NodeWrightMetrics implements MultiCollector {

  private final boolean older;
  private final BooleanSupplier leads;
  private final Predicate<String> exists;
  private final Map<String, MetricSamples> byName = new ConcurrentSkipListMap<>();

  /// @param older whether to also export the deprecated `skyhook_` aliases
  /// @param exists whether a NodeWright of that name exists
  NodeWrightMetrics(boolean older, BooleanSupplier leads, Predicate<String> exists) {
    this.older = older;
    this.leads = leads;
    this.exists = exists;
  }

  /// Records a reconcile's result. If nothing changed, the cached samples are kept.
  void decided(FleetSnapshot seen, Decision decision) {
    NodeWrightView subject = seen.inEffect().nodeWrights().get(decision.nodeWright());
    if (subject == null) {
      return; // deleted in the meantime
    }
    PolicyView policy = seen.policies().get(subject.spec().deploymentPolicy());
    MetricSamples before = byName.get(subject.name());
    if (before == null
        || !before.computedFrom(subject, policy, decision.status(), decision.drift())) {
      byName.put(
          subject.name(),
          new MetricSamples(
              subject, policy, decision.status(), decision.verdicts(), decision.drift()));
    }
  }

  /// Drops every NodeWright's series until its next reconcile.
  void forget() {
    byName.clear();
  }

  @Override
  public MetricSnapshots collect() {
    if (!leads.getAsBoolean()) {
      forget();
      return new MetricSnapshots();
    }
    // Drop deleted NodeWrights at scrape time: a reconcile in flight can re-add their series.
    byName.keySet().removeIf(exists.negate());
    Map<MetricFamily, List<Sample>> byFamily = new EnumMap<>(MetricFamily.class);
    for (MetricSamples each : byName.values()) {
      for (Sample sample : each.samples()) {
        byFamily.computeIfAbsent(sample.family(), _ -> new ArrayList<>()).add(sample);
      }
    }
    List<MetricSnapshot> all = new ArrayList<>();
    byFamily.forEach(
        (family, samples) -> {
          all.add(gauge(family.metric(), family.help(), family.labels(), samples));
          if (older && family.hasLegacyAlias()) {
            all.add(
                gauge(family.legacyMetric(), family.legacyHelp(), family.legacyLabels(), samples));
          }
        });
    return new MetricSnapshots(all);
  }

  private static MetricSnapshot gauge(
      String name, String help, List<String> labels, List<Sample> samples) {
    GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name).help(help);
    for (Sample sample : samples) {
      gauge.dataPoint(
          GaugeDataPointSnapshot.builder()
              .labels(Labels.of(labels, sample.labels()))
              .value(sample.value())
              .build());
    }
    return gauge.build();
  }
}
