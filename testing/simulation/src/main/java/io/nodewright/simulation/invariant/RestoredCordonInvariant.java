package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.simulation.scenario.Fault;
import io.nodewright.simulation.scenario.Scenario;
import io.nodewright.simulation.scenario.UserAction;
import io.nodewright.simulation.server.Change;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Invariant `V-cordon`: a node on which a NodeWright holds a cordon and has work left does not
/// stay schedulable, unless a person has taken it back by ignoring it.
final class RestoredCordonInvariant implements Invariant {
  /// The longest back-off, and the time that faults may take from the operator.
  private static final Duration LIMIT = Duration.ofMinutes(8);

  private final Set<String> takenBack = new HashSet<>();
  private final Map<String, Instant> liftedAt = new HashMap<>();
  private Instant lastAction = Instant.MIN;

  /// Whether a fault keeps every patch of some node from being stored.
  private final boolean unwritable;

  RestoredCordonInvariant(Scenario scenario) {
    unwritable = scenario.has(Fault.Conflicts.class);
  }

  @Override
  public String id() {
    return "V-cordon";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    if (change.after() instanceof Node node) {
      Map<String, String> annotations = NullDefaults.map(node.getMetadata().getAnnotations());
      if (UncordonInvariant.cordoned(node) || !UncordonInvariant.held(annotations)) {
        liftedAt.remove(change.name());
      } else {
        liftedAt.putIfAbsent(change.name(), change.at());
      }
      if (Keys.ignored(NullDefaults.map(node.getMetadata().getLabels()))) {
        takenBack.add(change.name());
      } else if (UncordonInvariant.cordoned(node)
          && CheckContext.byOperator(change)
          && change.before() instanceof Node before
          && !UncordonInvariant.cordoned(before)) {
        takenBack.remove(change.name());
      }
    }
  }

  @Override
  public void acted(CheckContext context, UserAction action) {
    lastAction = context.at();
  }

  @Override
  public void polled(CheckContext context, Findings findings) {
    Instant limit = context.at().minus(LIMIT);
    liftedAt.forEach(
        (name, since) -> {
          Node node = context.state().nodes().get(name);
          if (node != null
              && !unwritable
              && since.isBefore(limit)
              && lastAction.isBefore(limit)
              && !takenBack.contains(name)
              && inUse(context.state(), node)) {
            findings.violated(
                id(), context.at(), "%s has been uncordoned since %s".formatted(name, since));
          }
        });
  }

  private static boolean inUse(ClusterState state, Node node) {
    return state.nodeWrights().values().stream()
        .filter(each -> node.getMetadata().getAnnotations().containsKey(Keys.cordon(each.name())))
        .anyMatch(
            each -> state.selects(each, node) && !each.deleting() && !state.complete(each, node));
  }
}
