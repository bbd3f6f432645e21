package io.nodewright.controller.maintenance;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.EventType;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.maintenance.MaintenanceSlot;
import io.nodewright.engine.maintenance.MaintenanceStatus;
import io.nodewright.engine.status.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The events that go with a change of a MaintenancePolicy's status.
final class PolicyEvents {
  private final MaintenancePolicyView before;
  private final MaintenancePolicyView after;
  private final Instant now;
  private final List<Action.Event> events = new ArrayList<>();

  private PolicyEvents(MaintenancePolicyView before, MaintenancePolicyView after, Instant now) {
    this.before = before;
    this.after = after;
    this.now = now;
  }

  static List<Action.Event> between(
      MaintenancePolicyView before, MaintenancePolicyView after, Instant now) {
    PolicyEvents all = new PolicyEvents(before, after, now);
    all.override();
    all.gainedReason(MaintenanceStatus.MATCHED, EventType.NO_NODES_SELECTED);
    all.gainedReason(MaintenanceStatus.MATCHED, EventType.TOPOLOGY_KEY_MISSING);
    all.gainedReason(MaintenanceStatus.CHECKS_PASS, EventType.FAILED_ON_ALL_NODES);
    after.status().slots().forEach(all::missing);
    return all.events;
  }

  private void override() {
    Optional<String> override = override(after);
    if (!override.equals(override(before))) {
      add(
          override.isPresent() ? EventType.OVERRIDE_ACTIVE : EventType.OVERRIDE_ENDED,
          override.orElse("the policy applies in full again"));
    }
  }

  private static Optional<String> override(MaintenancePolicyView policy) {
    return policy.status().condition(MaintenanceStatus.OVERRIDDEN).map(Condition::message);
  }

  /// Adds an event of this type if the condition's reason has just become `type.reason()`.
  private void gainedReason(String condition, EventType type) {
    Predicate<Condition> matches = each -> each.reason().equals(type.reason());
    if (before.status().condition(condition).filter(matches).isEmpty()) {
      after
          .status()
          .condition(condition)
          .filter(matches)
          .ifPresent(each -> add(type, each.message()));
    }
  }

  private void missing(String node, MaintenanceSlot slot) {
    MaintenanceSlot earlier = before.status().slots().get(node);
    if (slot.phase() == MaintenanceSlot.Phase.MISSING
        && earlier != null
        && earlier.phase() != slot.phase()) {
      add(
          EventType.NODE_MISSING,
          "node %s was deleted during the work of NodeWright %s; it keeps its slot in case it registers again"
              .formatted(node, slot.nodeWright()));
    }
  }

  private void add(EventType type, String note) {
    events.add(
        type.event(
            new Action.Subject.OfMaintenancePolicy(after.name(), after.uid()),
            new Action.Subject.Nobody(),
            note,
            now));
  }
}
