package io.nodewright.operator.metrics;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Locale;

/// Counts what the operator sends to notification receivers and to Alertmanager.
public final class DeliveryMetrics {
  private final Counter notifications;
  private final Gauge pending;
  private final Counter silences;

  /// The result of an attempt to send a notification or update a silence.
  public enum Outcome {
    DELIVERED,
    /// The attempt failed and will be retried.
    FAILED,
    /// The notification was discarded and will not be retried.
    DROPPED;

    private String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public DeliveryMetrics(PrometheusRegistry registry) {
    notifications =
        Counter.builder()
            .name("nodewright_notifications_total")
            .help("Notifications that were delivered or dropped, and attempts that failed.")
            .labelNames("receiver", "result")
            .register(registry);
    pending =
        Gauge.builder()
            .name("nodewright_notifications_pending")
            .help("Notifications that wait for delivery.")
            .labelNames("receiver")
            .register(registry);
    silences =
        Counter.builder()
            .name("nodewright_silence_updates_total")
            .help("Attempts to create, renew or end an Alertmanager silence.")
            .labelNames("result")
            .register(registry);
  }

  /// Initializes the silence counters to zero, so that PromQL's `increase()` sees their first
  /// increment.
  public void addAlertmanager() {
    silences.initLabelValues(Outcome.DELIVERED.label());
    silences.initLabelValues(Outcome.FAILED.label());
  }

  /// Initializes the receiver's counters to zero, so that PromQL's `increase()` sees their first
  /// increment.
  public void addReceiver(String receiver) {
    for (Outcome outcome : Outcome.values()) {
      notifications.initLabelValues(receiver, outcome.label());
    }
  }

  public void countNotification(String receiver, Outcome outcome) {
    notifications.labelValues(receiver, outcome.label()).inc();
  }

  public void setPending(String receiver, int count) {
    pending.labelValues(receiver).set(count);
  }

  public void countSilenceUpdate(Outcome outcome) {
    silences.labelValues(outcome.label()).inc();
  }
}
