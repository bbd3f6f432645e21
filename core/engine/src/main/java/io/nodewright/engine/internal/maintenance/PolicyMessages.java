package io.nodewright.engine.internal.maintenance;

import io.nodewright.engine.drain.DrainTexts;
import io.nodewright.engine.internal.admission.Admission.Effect;
import io.nodewright.engine.internal.admission.Admission.Held;
import io.nodewright.engine.internal.facts.ForecastWording;
import io.nodewright.engine.internal.shared.Unavailability;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.maintenance.MaintenanceSlot;
import io.nodewright.engine.maintenance.MaintenanceStatus;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.status.Texts;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/// The causes and remedies of waits for one MaintenancePolicy.
///
/// @param nextWindow when the next window opens, if all are closed
record PolicyMessages(
    MaintenancePolicyView policy,
    FleetSnapshot snapshot,
    PolicyLedger.Usage usage,
    String healthFailure,
    Instant nextWindow) {

  Held of(Reason reason) {
    String override =
        "in an emergency, run `kubectl nodewright maintenance-policy override %s --for 1h --reason TEXT`"
            .formatted(policy.name());
    return switch (reason) {
      case MAINTENANCE_POLICY_UNREADABLE ->
          held(
              reason,
              "exists, but the operator can no longer list it: " + policy.readError(),
              "run `helm upgrade` to restore the operator's RBAC rules");
      case MAINTENANCE_POLICY_INVALID ->
          held(
              reason,
              "is invalid: " + policy.problems().getFirst(),
              "correct or delete the policy");
      case MAINTENANCE_WINDOW ->
          held(
              reason,
              "has no open window; the next opens at " + nextWindow,
              "wait or, " + override);
      case MAINTENANCE_HEALTH ->
          held(
              reason,
              "has a failing health check: " + healthFailure,
              "fix the cause or, " + override);
      case MAINTENANCE_BUDGET ->
          held(
              reason,
              budget(),
              "wait for unavailable nodes to return, repair them, or raise spec.maxUnavailable");
      case MAINTENANCE_TOPOLOGY ->
          held(
              reason,
              "allows work in %d domain(s) of %s and has slots in %s: %s"
                  .formatted(
                      policy.spec().maxDomains(),
                      policy.spec().topologyKey(),
                      Texts.some(usage.domains()),
                      holders(usage.slots().keySet())),
              "wait for those nodes to return, repair them, or raise spec.topology.maxDomains");
      case MAINTENANCE_SLOT -> held(reason, "has not granted a slot yet", "");
      default -> throw new IllegalStateException(reason + " is not a maintenance wait");
    };
  }

  Held controlPlane(List<String> others) {
    return held(
        Reason.MAINTENANCE_CONTROL_PLANE,
        "allows one control-plane node at a time, and waits for " + holders(others),
        "wait for that node to return, or repair it");
  }

  Held controlPlanePods(List<String> members) {
    return held(
        Reason.MAINTENANCE_CONTROL_PLANE,
        "allows one control-plane node at a time, and waits for " + Texts.some(members),
        "wait for that pod to become Ready, or repair it");
  }

  Held group(int size) {
    return held(
        Reason.MAINTENANCE_SLOT,
        "%s; the %d nodes of this group start together once all of them fit"
            .formatted(budget(), size),
        "");
  }

  private Held held(Reason reason, String cause, String remedy) {
    return new Held(
        Effect.DELAY, reason, "MaintenancePolicy " + policy.name() + " " + cause, remedy);
  }

  private String budget() {
    if (usage.slots().size() >= MaintenanceStatus.MAX_SLOTS) {
      return "has reached the limit of %d slots: %s"
          .formatted(MaintenanceStatus.MAX_SLOTS, holders(usage.slots().keySet()));
    }
    SortedSet<String> unavailable = usage.unavailable();
    return "allows %d unavailable node(s) and has %d%s"
        .formatted(
            usage.limit(),
            unavailable.size(),
            unavailable.isEmpty() ? "" : ": " + holders(unavailable));
  }

  private String holders(Collection<String> nodes) {
    return Texts.some(nodes.stream().map(node -> node + " (" + holder(node) + ")").toList());
  }

  private String holder(String name) {
    MaintenanceSlot slot = usage.slots().get(name);
    if (slot == null) {
      return Optional.ofNullable(snapshot.nodes().get(name))
          .flatMap(Unavailability::of)
          .map(Unavailability::shown)
          .orElse("has another policy's slot");
    }
    return switch (slot.phase()) {
      case CLAIMED, WORKING -> "NodeWright " + slot.nodeWright();
      case REVOKED ->
          "NodeWright %s, revoked and normally released in %ds"
              .formatted(slot.nodeWright(), SlotLifecycle.REVOCATION.toSeconds());
      case UNHEALTHY -> slot.message();
      case SOAKING ->
          ForecastWording.choose(
              snapshot,
              "soaking until " + SlotLifecycle.expiry(policy, slot),
              "soaking for " + DrainTexts.shown(policy.spec().soak()));
      case MISSING -> "deleted during its work; counts until " + SlotLifecycle.expiry(policy, slot);
    };
  }
}
