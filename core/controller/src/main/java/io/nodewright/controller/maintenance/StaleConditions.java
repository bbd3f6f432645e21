package io.nodewright.controller.maintenance;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.Times;
import io.nodewright.engine.maintenance.HealthVerification;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds node conditions that were last reported before a reboot. A condition set by a component
/// such as node-problem-detector keeps its old value until that component runs again.
final class StaleConditions {
  /// The network plugin or cloud controller sets this condition once, and need not refresh it.
  private static final String NEVER_REFRESHED = "NetworkUnavailable";

  private StaleConditions() {}

  /// Returns a failure message if `expression` reads a node condition whose last heartbeat predates
  /// the reboot, because its value may be outdated. Otherwise returns empty.
  static Optional<String> readBy(String expression, Node node, HealthVerification.Reboot reboot) {
    if (!reboot.completed() || node.getStatus() == null) {
      return Optional.empty();
    }
    return NullDefaults.list(node.getStatus().getConditions()).stream()
        .filter(each -> names(expression, each) && !NEVER_REFRESHED.equals(each.getType()))
        .filter(
            each ->
                Times.parse(each.getLastHeartbeatTime())
                    .filter(reboot.started()::isAfter)
                    .isPresent())
        .map(
            each ->
                "condition %s was last reported at %s, before the reboot"
                    .formatted(each.getType(), each.getLastHeartbeatTime()))
        .findFirst();
  }

  private static boolean names(String expression, NodeCondition condition) {
    return Stream.of("'", "\"")
        .anyMatch(quote -> expression.contains(quote + condition.getType() + quote));
  }
}
