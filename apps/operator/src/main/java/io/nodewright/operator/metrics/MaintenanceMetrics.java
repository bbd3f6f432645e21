package io.nodewright.operator.metrics;

import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.maintenance.MaintenanceStatus;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Publishes the stored status of each MaintenancePolicy.
record MaintenanceMetrics(
    PrometheusRegistry registry, Supplier<List<MaintenancePolicyView>> policies) {
  private static final String PREFIX = "nodewright_maintenance_";

  void register() {
    gauge(
        "unavailable_nodes",
        "Selected nodes that are cordoned, NotReady, being removed or holding a slot.",
        MaintenanceStatus::unavailable);
    gauge(
        "max_unavailable_nodes",
        "The policy's maxUnavailable as a number of nodes.",
        MaintenanceStatus::maxUnavailable);
    gauge(
        "next_window_timestamp_seconds",
        "When the next window opens; 0 while one is open.",
        status ->
            status.nextWindow().equals(Instant.MAX) ? 0 : status.nextWindow().getEpochSecond());
    gauge(
        "healthy",
        "1 unless a health check holds all new nodes.",
        status -> status.healthFailure().isEmpty() ? 1 : 0);
    gauge(
        "overridden",
        "1 while an override is active.",
        status -> status.condition(MaintenanceStatus.OVERRIDDEN).isPresent() ? 1 : 0);
    GaugeWithCallback.builder()
        .name(PREFIX + "slots")
        .help("Slots by NodeWright and phase.")
        .labelNames("policy_name", "nodewright_name", "phase")
        .callback(series -> policies.get().forEach(policy -> slots(policy, series)))
        .register(registry);
  }

  private static void slots(MaintenancePolicyView policy, GaugeWithCallback.Callback series) {
    policy.status().slots().values().stream()
        .collect(
            Collectors.groupingBy(
                slot -> List.of(policy.name(), slot.nodeWright(), slot.phase().word())))
        .forEach((labels, slots) -> series.call(slots.size(), labels.toArray(String[]::new)));
  }

  private void gauge(String name, String help, Function<MaintenanceStatus, Number> value) {
    GaugeWithCallback.builder()
        .name(PREFIX + name)
        .help(help)
        .labelNames("policy_name")
        .callback(
            series ->
                policies
                    .get()
                    .forEach(
                        policy ->
                            series.call(value.apply(policy.status()).doubleValue(), policy.name())))
        .register(registry);
  }
}
