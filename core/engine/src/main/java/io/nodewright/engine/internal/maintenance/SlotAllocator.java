package io.nodewright.engine.internal.maintenance;

import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.shared.NodeCordon;
import io.nodewright.engine.maintenance.Allocation;
import io.nodewright.engine.maintenance.HealthFacts;
import io.nodewright.engine.maintenance.HealthVerification;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.maintenance.MaintenanceSlot;
import io.nodewright.engine.maintenance.MaintenanceStatus;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Allocates the slots of all MaintenancePolicies together. A node gets a slot in all of its
/// policies or in none, and the NodeWright that was served least recently goes first.
public final class SlotAllocator {
  private final FleetSnapshot snapshot;
  private final Instant now;
  private final List<PolicyState> policies = new ArrayList<>();
  private final SortedSet<String> granted = new TreeSet<>();
  private final SortedMap<String, SortedMap<String, HealthVerification>> unverified =
      new TreeMap<>();
  private final SortedSet<String> watched = new TreeSet<>();
  private final NavigableSet<Instant> deadlines = new TreeSet<>(List.of(Instant.MAX));
  private long lastTurn;

  private record PolicyState(
      PolicyLedger ledger, HealthFacts health, SortedMap<String, Long> turns) {}

  /// The nodes of one NodeWright that wait for a slot and are selected by the same policies.
  private record Request(
      String nodeWright, List<PolicyState> policies, Deque<NodeView> nodes, WaitingGroups groups) {

    boolean allows(NodeView node) {
      return policies.stream()
          .map(PolicyState::ledger)
          .allMatch(each -> each.obstacle(node).isEmpty() && !groups.awaitsSoak(node, each));
    }

    long lastServed() {
      return policies.stream()
          .mapToLong(each -> each.turns().getOrDefault(nodeWright, 0L))
          .max()
          .orElse(0);
    }
  }

  public SlotAllocator(FleetSnapshot snapshot, Map<String, HealthFacts> health, Instant now) {
    this.snapshot = snapshot;
    this.now = now;
    SortedMap<String, ReconcileContext> nodeWrights = new TreeMap<>();
    snapshot
        .nodeWrights()
        .forEach((name, view) -> nodeWrights.put(name, new ReconcileContext(snapshot, view, now)));
    ControlPlaneLimit controlPlane = new ControlPlaneLimit(snapshot);
    for (MaintenancePolicyView policy : snapshot.maintenancePolicies().values()) {
      HealthFacts facts = health.getOrDefault(policy.name(), HealthFacts.PASSING);
      SlotLifecycle lifecycle = new SlotLifecycle(policy, facts, snapshot, nodeWrights, now);
      SortedMap<String, MaintenanceSlot> slots =
          policy.readable() ? lifecycle.advance() : new TreeMap<>();
      controlPlane.count(slots);
      lifecycle.changes().forEach((node, next) -> mark(node, policy.name(), next));
      LiveChecks live =
          new LiveChecks(new NodeVerifier(policy, facts, now), snapshot, nodeWrights.values());
      live.changes().forEach((node, next) -> mark(node, policy.name(), next));
      watched.addAll(live.watched());
      deadlines.addAll(live.deadlines());
      SortedMap<String, Long> turns = new TreeMap<>(policy.status().turns());
      turns.keySet().retainAll(nodeWrights.keySet());
      lastTurn = turns.values().stream().reduce(lastTurn, Math::max);
      policies.add(
          new PolicyState(
              new PolicyLedger(policy, slots, facts.failure(), controlPlane, snapshot, now),
              facts,
              turns));
    }
  }

  private void mark(String name, String policy, Optional<HealthVerification> next) {
    SortedMap<String, HealthVerification> all =
        unverified.computeIfAbsent(
            name,
            _ -> new TreeMap<>(Objects.requireNonNull(snapshot.nodes().get(name)).verifications()));
    next.ifPresentOrElse(each -> all.put(policy, each), () -> all.remove(policy));
  }

  /// Grants the requested slots, and revokes the unused slots that are no longer requested.
  ///
  /// @param wanted the nodes that wait for a slot, by NodeWright
  public Allocation run(Map<String, List<String>> wanted) {
    List<Request> requests = new ArrayList<>();
    for (String nodeWright : snapshot.nodeWrights().keySet()) {
      requests.addAll(requests(nodeWright, wanted.getOrDefault(nodeWright, List.of())));
    }
    while (!requests.isEmpty()) {
      serve(
          Collections.min(
              requests,
              Comparator.comparing(
                      (Request each) -> suspended(each.nodes().getFirst(), each.nodeWright()))
                  .thenComparingLong(Request::lastServed)));
      requests.removeIf(request -> request.nodes().isEmpty());
    }
    policies.forEach(state -> revokeUnused(state.ledger()));
    return result();
  }

  private Collection<Request> requests(String nodeWright, List<String> nodes) {
    SortedMap<String, Request> byPolicies = new TreeMap<>();
    List<NodeView> waiting =
        nodes.stream()
            .flatMap(name -> Stream.ofNullable(snapshot.nodes().get(name)))
            .sorted(Comparator.comparing(each -> suspended(each, nodeWright)))
            .toList();
    WaitingGroups groups =
        new WaitingGroups(
            Objects.requireNonNull(snapshot.nodeWrights().get(nodeWright)), waiting.stream());
    for (NodeView node : waiting) {
      if (!node.ignored()) {
        List<PolicyState> selecting =
            policies.stream().filter(each -> each.ledger().selects(node)).toList();
        String key =
            selecting.stream()
                .map(each -> each.ledger().policy().name())
                .collect(Collectors.joining(","));
        byPolicies
            .computeIfAbsent(
                key, _ -> new Request(nodeWright, selecting, new ArrayDeque<>(), groups))
            .nodes()
            .add(node);
      }
    }
    return byPolicies.values();
  }

  /// When the node's drain was last suspended because a maintenance window closed. A node with a
  /// suspended drain gets its slot after the other waiting nodes, whatever their NodeWright.
  private static Instant suspended(NodeView node, String nodeWright) {
    return node.record(nodeWright).rollout().value().drain().suspended();
  }

  /// Takes the request's first node that every policy allows, and grants it a slot in each.
  private void serve(Request request) {
    while (!request.nodes().isEmpty()) {
      NodeView node = request.nodes().removeFirst();
      if (request.allows(node)) {
        granted.add(node.name());
        request.policies().forEach(state -> claim(state, node, request.nodeWright()));
        return;
      }
    }
  }

  private void claim(PolicyState state, NodeView node, String nodeWright) {
    PolicyLedger ledger = state.ledger();
    if (!ledger.granted(node)) {
      boolean disrupted = ledger.slot(node.name()).filter(MaintenanceSlot::disrupted).isPresent();
      ledger.put(node, SlotLifecycle.claim(nodeWright, disrupted, now));
      state.turns().put(nodeWright, ++lastTurn);
    }
  }

  /// Revokes each `CLAIMED` slot that this run did not grant again, unless its node is cordoned. A
  /// node that kept its slot while waiting for something else could cause a deadlock.
  private void revokeUnused(PolicyLedger ledger) {
    for (NodeView node : ledger.claimed()) {
      MaintenanceSlot slot = ledger.slot(node.name()).orElseThrow();
      boolean draining =
          NodeCordon.of(node, slot.nodeWright()).held()
              && snapshot.nodeWrights().containsKey(slot.nodeWright());
      if (!draining && !granted.contains(node.name())) {
        ledger.put(node, SlotLifecycle.revoke(slot, now));
      }
    }
  }

  private Allocation result() {
    List<MaintenancePolicyView> updates = new ArrayList<>();
    SortedSet<String> confirm = new TreeSet<>(unverified.keySet());

    for (PolicyState state : policies) {
      MaintenancePolicyView policy = state.ledger().policy();
      MaintenanceStatus status =
          PolicyStatuses.of(state.ledger(), state.health(), state.turns(), now);
      deadlines.addAll(status.nextOpenings());
      deadlines.add(state.ledger().validUntil());
      status.slots().values().forEach(slot -> deadlines.add(SlotLifecycle.expiry(policy, slot)));
      if (policy.readable() && !status.equals(policy.status())) {
        updates.add(policy.withStatus(status));
        Stream.concat(policy.status().slots().keySet().stream(), status.slots().keySet().stream())
            .filter(
                node ->
                    needsLiveRead(
                        node, policy.status().slots().get(node), status.slots().get(node)))
            .forEach(confirm::add);
      }
    }
    return new Allocation(
        updates,
        List.copyOf(confirm),
        deadlines.tailSet(now, false).first(),
        unverified,
        List.copyOf(watched));
  }

  /// Whether the Node must be read live before this slot change. True if the change frees the slot,
  /// starts the health checks or soak time, or exempts the node from the budget.
  private boolean needsLiveRead(
      String name, @Nullable MaintenanceSlot before, @Nullable MaintenanceSlot after) {
    NodeView node = snapshot.nodes().get(name);
    if (node == null || after == null) {
      return true;
    }
    return before == null
        ? PolicyLedger.outOfService(node)
        : after.returned() && after.phase() != before.phase();
  }
}
