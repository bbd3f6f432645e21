package io.nodewright.controller.maintenance;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.nodewright.api.internal.FieldManagers;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.Times;
import io.nodewright.engine.maintenance.HealthVerification;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds node conditions that were last reported before a reboot. A condition set by a component
/// such as node-problem-detector keeps its old value until that component runs again.
final class StaleConditions {
  /// The network plugin or cloud controller sets this condition once, and need not refresh it.
  private static final String NEVER_REFRESHED = "NetworkUnavailable";

  private static final Duration REQUEST_LATENCY = Duration.ofSeconds(2);

  private StaleConditions() {}

  /// Returns a failure message if `expression` reads a node condition whose last heartbeat predates
  /// the reboot, because its value may be outdated. Otherwise returns empty.
  static Optional<String> readBy(String expression, Node node, HealthVerification.Reboot reboot) {
    if (!reboot.completed() || node.getStatus() == null) {
      return Optional.empty();
    }
    Instant started = reboot.started().plus(clockOffset(node));
    return NullDefaults.list(node.getStatus().getConditions()).stream()
        .filter(each -> names(expression, each) && !NEVER_REFRESHED.equals(each.getType()))
        .filter(
            each -> Times.parse(each.getLastHeartbeatTime()).filter(started::isAfter).isPresent())
        .map(
            each ->
                "condition %s was last reported at %s, before the reboot"
                    .formatted(each.getType(), each.getLastHeartbeatTime()))
        .findFirst();
  }

  /// How far the node's clock, which dates the heartbeats, is ahead of the API server's. The
  /// kubelet's last status update has both times: its `Ready` heartbeat, and its `managedFields`
  /// entry.
  private static Duration clockOffset(Node node) {
    Optional<Instant> received =
        Stream.ofNullable(node.getMetadata())
            .flatMap(meta -> NullDefaults.list(meta.getManagedFields()).stream())
            .filter(FieldManagers::isKubeletStatus)
            .flatMap(entry -> Times.parse(entry.getTime()).stream())
            .max(Comparator.naturalOrder());
    return NullDefaults.list(node.getStatus().getConditions()).stream()
        .filter(each -> "Ready".equals(each.getType()))
        .flatMap(each -> Times.parse(each.getLastHeartbeatTime()).stream())
        .findFirst()
        .flatMap(sent -> received.map(time -> Duration.between(time, sent)))
        .filter(offset -> offset.abs().compareTo(REQUEST_LATENCY) > 0)
        .orElse(Duration.ZERO);
  }

  private static boolean names(String expression, NodeCondition condition) {
    return Stream.of("'", "\"")
        .anyMatch(quote -> expression.contains(quote + condition.getType() + quote));
  }
}
