package io.nodewright.engine.status;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Builds a list of conditions. It keeps the transition times of unchanged ones, and adds the
/// deprecated prefixed duplicates.
public final class Conditions {

  private static final List<String> TWINNED =
      List.of(
          "Ready", "TaintNotTolerable", "NodesIgnored", "ApplyPackage", "DeploymentPolicyNotFound");

  private final List<Condition> before;
  private final long generation;
  private final Instant now;
  private final List<Condition> conditions = new ArrayList<>();

  /// Starts an empty list.
  ///
  /// @param generation the `observedGeneration` of new conditions
  /// @param now the transition time of changed conditions
  public Conditions(List<Condition> before, long generation, Instant now) {
    this.before = List.copyOf(before);
    this.generation = generation;
    this.now = now;
  }

  /// Sets a condition, and its deprecated prefixed duplicate if it has one.
  public void set(String type, boolean holds, String reason, String message) {
    add(type, false, holds, reason, message, false);
    if (TWINNED.contains(type)) {
      add(type, true, holds, reason, message, false);
    }
  }

  /// Sets a condition with the status `Unknown`.
  public void setUnknown(String type, String reason, String message) {
    Instant since =
        before.stream()
            .filter(each -> each.type().equals(type) && each.unknown())
            .map(Condition::since)
            .findFirst()
            .orElse(now);
    conditions.add(new Condition(type, false, false, reason, message, generation, since, true));
  }

  /// Sets the deprecated `Transition` condition. Unlike the others, it gets a new transition time
  /// when only its reason or message changes.
  public void setTransition(boolean holds, String reason, String message) {
    add("Transition", true, holds, reason, message, true);
  }

  /// Carries over a stored condition and its prefixed duplicate, if they exist.
  public void keep(String type) {
    for (Condition condition : before) {
      if (condition.type().equals(type)) {
        conditions.add(condition);
      }
    }
  }

  /// The conditions, in the order in which they were set.
  public List<Condition> all() {
    return List.copyOf(conditions);
  }

  private void add(
      String type,
      boolean twin,
      boolean holds,
      String reason,
      String message,
      boolean movesWithText) {
    Instant since = now;
    for (Condition stored : before) {
      if (stored.type().equals(type) && stored.deprecatedTwin() == twin) {
        boolean still =
            stored.holds() == holds
                && !stored.unknown()
                && (!movesWithText
                    || (stored.reason().equals(reason) && stored.message().equals(message)));
        since = still ? stored.since() : now;
        break;
      }
    }
    conditions.add(new Condition(type, twin, holds, reason, message, generation, since));
  }
}
