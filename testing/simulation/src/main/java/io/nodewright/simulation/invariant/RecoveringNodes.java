package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.simulation.node.LabelHealthCheck;
import io.nodewright.simulation.scenario.MaintenanceSetup;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// The nodes that were interrupted and uncordoned, but keep their MaintenancePolicy slot because
/// they are unhealthy or in their `soak` time. When in doubt, a slot counts as free.
final class RecoveringNodes {

  /// A margin for rounding: a slot's start time is stored in whole seconds.
  private static final Duration ROUNDING = Duration.ofSeconds(1);

  /// An upper bound on how long the operator caches the result of a health check.
  private static final Duration RECHECK = Duration.ofSeconds(60);

  private final Duration skew;
  private final Set<String> interrupted = new HashSet<>();
  private final Map<String, Instant> lastInterrupt = new HashMap<>();
  private final Map<String, Instant> returned = new HashMap<>();
  private final Map<String, Instant> unhealthySince = new HashMap<>();
  private final Map<String, Instant> recovered = new HashMap<>();

  RecoveringNodes(Duration skew) {
    this.skew = skew;
  }

  void interrupted(String node, Instant at) {
    interrupted.add(node);
    lastInterrupt.put(node, at);
  }

  Instant interruptedAt(String node) {
    return lastInterrupt.getOrDefault(node, Instant.MIN);
  }

  void uncordoned(String node, Instant at) {
    if (interrupted.remove(node)) {
      returned.put(node, at);
    }
  }

  /// Stops tracking a node that is deleted, ignored, needs no slot, or may have left its policies.
  void release(String node) {
    interrupted.remove(node);
    returned.remove(node);
  }

  void observeHealth(Node node, Instant at) {
    String name = node.getMetadata().getName();
    if (LabelHealthCheck.fails(node)) {
      unhealthySince.putIfAbsent(name, at);
    } else if (unhealthySince.remove(name) != null) {
      recovered.put(name, at);
    }
  }

  /// Whether the node certainly had a slot when the write was decided.
  boolean holdsSlot(
      String node, MaintenanceSetup.MaintenancePolicyPlan limit, CheckContext context) {
    Instant since = returned.get(node);
    if (since == null || since.isAfter(context.decidedAt())) {
      return false;
    }
    Instant soaked =
        since.plusSeconds(limit.soakSeconds()).minus(ROUNDING).minus(skew.multipliedBy(2));
    return context.decidedAt().isBefore(soaked)
        || (limit.healthCheck()
            && unhealthySince.getOrDefault(node, Instant.MAX).isBefore(since.minus(context.lag())));
  }

  /// Whether the node is or recently was unhealthy. Work that may fix such a node needs no extra
  /// budget.
  boolean mayBeUnhealthy(String node, CheckContext context) {
    return unhealthySince.containsKey(node)
        || recovered.getOrDefault(node, Instant.MIN).isAfter(context.decidedAt().minus(RECHECK));
  }
}
