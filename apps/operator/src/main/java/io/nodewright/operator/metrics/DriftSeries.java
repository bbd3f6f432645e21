package io.nodewright.operator.metrics;

import io.nodewright.engine.inspection.DriftFinding;
import io.nodewright.engine.inspection.UpdateReport;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The values of the gauges that come from a NodeWright's drift findings.
final class DriftSeries {
  static final String REBOOT = "reboot";

  record Key(MetricFamily family, String packageName, String state) {}

  private final Map<Key, Long> values = new LinkedHashMap<>();

  private DriftSeries() {}

  static Map<Key, Long> of(List<DriftFinding> findings) {
    DriftSeries series = new DriftSeries();
    findings.forEach(series::add);
    return series.values;
  }

  private void add(DriftFinding finding) {
    String name = finding.packageName();
    UpdateReport updates = finding.updates();
    count(MetricFamily.DRIFT, name, finding.state().word());
    Stream.of(UpdateReport.Kind.values())
        .filter(updates::has)
        .forEach(kind -> count(MetricFamily.UPDATES, name, kind.word()));
    if (updates.has(UpdateReport.Kind.PENDING)) {
      keepOldest(name, UpdateReport.Kind.PENDING.word(), finding.since());
    }
    updates
        .rebootSince()
        .ifPresent(
            since -> {
              count(MetricFamily.UPDATES, name, REBOOT);
              keepOldest(name, REBOOT, since);
            });
  }

  private void count(MetricFamily family, String name, String state) {
    values.merge(new Key(family, name, state), 1L, Long::sum);
  }

  private void keepOldest(String name, String state, Instant since) {
    values.merge(
        new Key(MetricFamily.UPDATES_SINCE, name, state), since.getEpochSecond(), Math::min);
  }
}
