package io.nodewright.controller.maintenance;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.maintenance.MaintenanceSlot;
import io.nodewright.engine.maintenance.MaintenanceStatus;
import io.nodewright.engine.status.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
    all.turnedFalse(MaintenanceStatus.MATCHED);
    all.turnedFalse(MaintenanceStatus.CHECKS_PASS);
    after.status().slots().forEach(all::missing);
    return all.events;
  }

  private void override() {
    Optional<String> override = override(after);
    if (!override.equals(override(before))) {
      add(
          override.isPresent(),
          override.isPresent() ? "OverrideActive" : "OverrideEnded",
          "Override",
          override.orElse("the policy applies in full again"));
    }
  }

  private static Optional<String> override(MaintenancePolicyView policy) {
    return policy.status().condition(MaintenanceStatus.OVERRIDDEN).map(Condition::message);
  }

  private void turnedFalse(String type) {
    Optional<String> earlier = before.status().condition(type).map(Condition::reason);
    after
        .status()
        .condition(type)
        .filter(each -> !each.holds() && !earlier.equals(Optional.of(each.reason())))
        .ifPresent(each -> add(true, each.reason(), "Validate", each.message()));
  }

  private void missing(String node, MaintenanceSlot slot) {
    MaintenanceSlot earlier = before.status().slots().get(node);
    if (slot.phase() == MaintenanceSlot.Phase.MISSING
        && earlier != null
        && earlier.phase() != slot.phase()) {
      add(
          true,
          "NodeMissing",
          "Allocate",
          "node %s was deleted during the work of NodeWright %s; it keeps its slot in case it registers again"
              .formatted(node, slot.nodeWright()));
    }
  }

  private void add(boolean warning, String reason, String action, String note) {
    events.add(
        new Action.Event(
            new Action.Subject.OfMaintenancePolicy(after.name(), after.uid()),
            new Action.Subject.Nobody(),
            warning,
            reason,
            action,
            note,
            now));
  }
}
