package io.nodewright.engine.internal.admission;

import io.nodewright.engine.internal.facts.DisruptiveWork;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.maintenance.HealthFacts;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.maintenance.MaintenanceSlot;
import io.nodewright.engine.maintenance.MaintenanceSlot.Phase;
import io.nodewright.engine.maintenance.MaintenanceStatus;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Advances one policy's slots from what the nodes show, so that no missed event can leak one.
final class SlotLifecycle {
  /// Longer than a cordon request can be in flight, including one from a deposed leader.
  private static final Duration REVOCATION = Duration.ofSeconds(30);

  private final MaintenancePolicyView policy;
  private final HealthFacts health;
  private final FleetSnapshot seen;
  private final SortedMap<String, ReconcileContext> nodeWrights;
  private final Instant now;
  private final SortedSet<String> verified = new TreeSet<>();

  SlotLifecycle(
      MaintenancePolicyView policy,
      HealthFacts health,
      FleetSnapshot seen,
      SortedMap<String, ReconcileContext> nodeWrights,
      Instant now) {
    this.policy = policy;
    this.health = health;
    this.seen = seen;
    this.nodeWrights = nodeWrights;
    this.now = now;
  }

  /// The slots that remain, plus one for each node that is being disrupted without a slot.
  SortedMap<String, MaintenanceSlot> advance() {
    SortedMap<String, MaintenanceSlot> slots = new TreeMap<>();
    policy
        .status()
        .slots()
        .forEach(
            (name, slot) ->
                Optional.ofNullable(seen.nodes().get(name))

                    // A discovered label can vanish during a reboot, so deselection frees no slot.
                    .filter(node -> !node.ignored())
                    .flatMap(node -> advance(node, slot))
                    .ifPresent(next -> slots.put(name, next)));
    for (NodeView node : seen.nodes().values()) {
      if (slots.size() < MaintenanceStatus.MAX_SLOTS
          && !slots.containsKey(node.name())
          && !node.ignored()) {
        missingSlot(node).ifPresent(slot -> slots.put(node.name(), slot));
      }
    }
    return slots;
  }

  /// The nodes that have passed this policy's checks and soak, and are still marked as unverified.
  SortedSet<String> verified() {
    return verified;
  }

  /// The slot of a node that is disrupted without one, because the policy is new or lost its
  /// status.
  private Optional<MaintenanceSlot> missingSlot(NodeView node) {
    if (node.unschedulable() && governs(node)) {
      Optional<NodeContext> user = user(node);
      if (user.isPresent()) {
        return Optional.of(
            inUse(user.get(), claim(user.get().context().name(), unverified(node), now)));
      }
    }
    // A leftover cordon annotation would count the slot as permission to cordon again.
    if (unverified(node) && user(node).isEmpty()) {
      String nodeWright = node.records().isEmpty() ? "" : node.records().firstKey();
      return Optional.of(revoke(claim(nodeWright, true, now), now));
    }
    // A cordon for a slot in the lost status may be in flight.
    String writer = seen.busyNodes().get(node.name());
    return writer == null || !policy.status().conditions().isEmpty() || !governs(node)
        ? Optional.empty()
        : on(node, writer)
            .filter(each -> each.drain().needed() && each.member())
            .map(_ -> revoke(claim(writer, false, now), now));
  }

  private boolean unverified(NodeView node) {
    return node.marks().unverified().contains(policy.name());
  }

  private Optional<MaintenanceSlot> advance(NodeView node, MaintenanceSlot slot) {
    Optional<NodeContext> user = user(node);
    if (user.isPresent()) {
      return Optional.of(inUse(user.get(), slot));
    }
    Optional<NodeContext> owner = on(node, slot.nodeWright());
    return switch (slot.phase()) {
      // The work may have begun and ended since the last allocation.
      case CLAIMED ->
          owner.filter(NodeContext::settled).isPresent() ? verify(node, slot) : Optional.of(slot);
      case WORKING ->
          owner.filter(NodeContext::unfinishedJob).isPresent()
              ? Optional.of(slot)
              : verify(node, slot);
      case REVOKED -> {
        if (now.isBefore(expiry(policy, slot)) || seen.busyNodes().containsKey(node.name())) {
          yield Optional.of(slot);
        }
        yield slot.disrupted() || unverified(node) ? verify(node, slot) : Optional.empty();
      }
      case UNHEALTHY, SOAKING -> verify(node, slot);
    };
  }

  private boolean governs(NodeView node) {
    return policy.spec().nodeSelector().matches(node.labels())
        && !DisruptiveWork.exempt(node, seen.settings());
  }

  /// The NodeWright that has the node cordoned, or is working under someone else's cordon.
  private Optional<NodeContext> user(NodeView node) {
    return node.records().keySet().stream()
        .flatMap(name -> on(node, name).stream())
        .filter(each -> each.record().cordons() || DisruptiveWork.begun(each))
        .findFirst();
  }

  private Optional<NodeContext> on(NodeView node, String nodeWright) {
    return Optional.ofNullable(nodeWrights.get(nodeWright))
        .map(context -> new NodeContext(context, node));
  }

  private MaintenanceSlot inUse(NodeContext user, MaintenanceSlot stored) {
    String name = user.context().name();
    boolean active =
        stored.phase() == Phase.CLAIMED
            || (stored.phase() == Phase.WORKING && user.node().unschedulable());
    MaintenanceSlot slot =
        active && stored.nodeWright().equals(name) ? stored : claim(name, stored.disrupted(), now);
    return DisruptiveWork.begun(user) ? enter(slot, Phase.WORKING, "") : slot;
  }

  private Optional<MaintenanceSlot> verify(NodeView node, MaintenanceSlot slot) {
    String failure =
        node.ready() ? health.nodeFailures().getOrDefault(node.name(), "") : "NotReady";
    MaintenanceSlot next =
        enter(slot, failure.isEmpty() ? Phase.SOAKING : Phase.UNHEALTHY, failure);
    // An invalid spec may have lost its soak time or a check.
    boolean waits = now.isBefore(expiry(policy, next)) || !policy.problems().isEmpty();
    if (waits && !policy.override().activeAt(now)) {
      return Optional.of(next);
    }
    if (!unverified(node)) {
      return Optional.empty();
    }
    // The slot outlasts the mark, or the mark would be taken for that of a lost slot.
    verified.add(node.name());
    return Optional.of(next);
  }

  private MaintenanceSlot enter(MaintenanceSlot slot, Phase phase, String message) {
    return new MaintenanceSlot(
        slot.nodeWright(),
        phase,
        slot.phase() == phase ? slot.since() : now.truncatedTo(ChronoUnit.SECONDS),
        true,
        message);
  }

  static MaintenanceSlot claim(String nodeWright, boolean disrupted, Instant now) {
    return new MaintenanceSlot(
        nodeWright, Phase.CLAIMED, now.truncatedTo(ChronoUnit.SECONDS), disrupted, "");
  }

  static MaintenanceSlot revoke(MaintenanceSlot slot, Instant now) {
    return new MaintenanceSlot(
        slot.nodeWright(),
        Phase.REVOKED,
        now.truncatedTo(ChronoUnit.SECONDS),
        slot.disrupted(),
        "");
  }

  /// When the slot's phase ends if nothing else happens.
  static Instant expiry(MaintenancePolicyView policy, MaintenanceSlot slot) {
    return switch (slot.phase()) {
      case REVOKED -> slot.since().plus(REVOCATION);
      case SOAKING -> slot.since().plus(policy.spec().soak());
      case CLAIMED, WORKING, UNHEALTHY -> Instant.MAX;
    };
  }
}
