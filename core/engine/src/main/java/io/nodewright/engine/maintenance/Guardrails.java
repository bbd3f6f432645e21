package io.nodewright.engine.maintenance;

import io.nodewright.engine.names.ByName;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.rollout.LabelSelector;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;

/// The decoded spec of a MaintenancePolicy.
///
/// @param topologyKey the node label that names a domain; empty for no topology limit
/// @param windows empty if disruptions may start at any time
/// @param nodeChecks CEL expressions by check name
/// @param prometheusChecks PromQL queries by check name
/// @param healthTimeout how long a node may fail its checks after its work before it is erroring;
///   zero for no limit
/// @param uncordonAfterHealthy whether a node stays cordoned until it passes its checks
@RecordBuilder
@RecordBuilder.Options(enableWither = false, interpretNotNulls = true, defaultNotNull = true)
public record Guardrails(
    LabelSelector nodeSelector,
    Budget maxUnavailable,
    String topologyKey,
    int maxDomains,
    List<Window> windows,
    Duration soak,
    SortedMap<String, String> nodeChecks,
    SortedMap<String, String> prometheusChecks,
    Duration healthTimeout,
    boolean uncordonAfterHealthy,
    SilenceRule silence) {

  /// Creates a spec that silences no alerts.
  public Guardrails(
      LabelSelector nodeSelector,
      Budget maxUnavailable,
      String topologyKey,
      int maxDomains,
      List<Window> windows,
      Duration soak,
      SortedMap<String, String> nodeChecks,
      SortedMap<String, String> prometheusChecks,
      Duration healthTimeout,
      boolean uncordonAfterHealthy) {
    this(
        nodeSelector,
        maxUnavailable,
        topologyKey,
        maxDomains,
        windows,
        soak,
        nodeChecks,
        prometheusChecks,
        healthTimeout,
        uncordonAfterHealthy,
        SilenceRule.NONE);
  }

  /// Selects every node and limits nothing.
  public static final Guardrails NONE =
      new Guardrails(
          LabelSelector.EVERYTHING,
          new Budget.Unset(),
          "",
          1,
          List.of(),
          Duration.ZERO,
          ByName.empty(),
          ByName.empty());

  /// Creates a spec with no `healthTimeout` and with `uncordonAfterHealthy` off.
  public Guardrails(
      LabelSelector nodeSelector,
      Budget maxUnavailable,
      String topologyKey,
      int maxDomains,
      List<Window> windows,
      Duration soak,
      SortedMap<String, String> nodeChecks,
      SortedMap<String, String> prometheusChecks) {
    this(
        nodeSelector,
        maxUnavailable,
        topologyKey,
        maxDomains,
        windows,
        soak,
        nodeChecks,
        prometheusChecks,
        Duration.ZERO,
        false);
  }

  public Guardrails {
    if (maxDomains < 0 || soak.isNegative() || healthTimeout.isNegative()) {
      throw new IllegalArgumentException(
          "maxDomains, soak and healthTimeout must not be negative, got %d, %s and %s"
              .formatted(maxDomains, soak, healthTimeout));
    }
    windows = List.copyOf(windows);
    nodeChecks = ByName.copyOf(nodeChecks);
    prometheusChecks = ByName.copyOf(prometheusChecks);
  }

  public GuardrailsBuilder toBuilder() {
    return GuardrailsBuilder.builder(this);
  }
}
