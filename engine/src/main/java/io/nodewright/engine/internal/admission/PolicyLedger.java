package io.nodewright.engine.internal.admission;

import io.nodewright.engine.internal.admission.Admission.Effect;
import io.nodewright.engine.internal.admission.Admission.Held;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.maintenance.MaintenanceSlot;
import io.nodewright.engine.maintenance.MaintenanceSlot.Phase;
import io.nodewright.engine.maintenance.MaintenanceStatus;
import io.nodewright.engine.maintenance.Window;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.status.Conditions;
import io.nodewright.engine.status.Texts;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// One MaintenancePolicy's accounts at one time. The admission check and the allocator both ask it
/// whether a node may be disrupted, so they cannot disagree.
final class PolicyLedger {
  private final MaintenancePolicyView policy;
  private final FleetSnapshot seen;
  private final Instant now;
  private final String healthFailure;
  private final Window.State window;
  private final SortedMap<String, MaintenanceSlot> slots;
  private final SortedSet<String> unavailable = new TreeSet<>();
  private final SortedSet<String> domains = new TreeSet<>();

  /// Thousands of nodes share each message.
  private final SortedMap<Reason, Held> holds = new TreeMap<>();

  private int selected;

  PolicyLedger(
      MaintenancePolicyView policy,
      SortedMap<String, MaintenanceSlot> slots,
      String healthFailure,
      FleetSnapshot seen,
      Instant now) {
    this.policy = policy;
    this.seen = seen;
    this.now = now;
    this.healthFailure = healthFailure;
    this.window = Window.stateOf(policy.spec().windows(), now);
    this.slots = new TreeMap<>(slots);
    unavailable.addAll(slots.keySet());
    for (NodeView node : seen.nodes().values()) {
      if (selects(node)) {
        selected++;
        if (outOfService(node)) {
          unavailable.add(node.name());
        }
      }
      if (slots.containsKey(node.name())) {
        domains.add(domain(node));
      }
    }
  }

  static boolean outOfService(NodeView node) {
    return node.unschedulable() || !node.ready();
  }

  MaintenancePolicyView policy() {
    return policy;
  }

  boolean selects(NodeView node) {
    return policy.spec().nodeSelector().matches(node.labels());
  }

  /// The nodes whose slot is [Phase#CLAIMED].
  List<NodeView> claimed() {
    return slots.keySet().stream()
        .flatMap(name -> Stream.ofNullable(seen.nodes().get(name)))
        .filter(node -> inPhase(node, Phase.CLAIMED))
        .toList();
  }

  Optional<MaintenanceSlot> slot(String node) {
    return Optional.ofNullable(slots.get(node));
  }

  private boolean inPhase(NodeView node, Phase phase) {
    return slot(node.name()).filter(slot -> slot.phase() == phase).isPresent();
  }

  /// Whether the node's slot permits a drain. NodeWrights share the slot of a cordoned node.
  boolean granted(NodeView node) {
    return inPhase(node, Phase.CLAIMED) || (node.unschedulable() && inPhase(node, Phase.WORKING));
  }

  void put(NodeView node, MaintenanceSlot slot) {
    slots.put(node.name(), slot);
    unavailable.add(node.name());
    domains.add(domain(node));
    holds.clear();
  }

  boolean windowClosed() {
    return !window.open() && !overridden();
  }

  /// When a window or the override next changes the answers.
  Instant validUntil() {
    Instant expiry = policy.override().until();
    return overridden() && expiry.isBefore(window.until()) ? expiry : window.until();
  }

  /// Why a disruption of the node may not start, whether or not it has a slot.
  Optional<Reason> obstacle(NodeView node) {
    return obstacleForAll().or(() -> exceededLimit(node));
  }

  private Optional<Reason> obstacleForAll() {
    if (!policy.problems().isEmpty()) {
      return Optional.of(Reason.MAINTENANCE_POLICY_INVALID);
    }
    if (windowClosed()) {
      return Optional.of(Reason.MAINTENANCE_WINDOW);
    }
    return healthFailure.isEmpty() || overridden()
        ? Optional.empty()
        : Optional.of(Reason.MAINTENANCE_HEALTH);
  }

  private Optional<Reason> exceededLimit(NodeView node) {
    boolean hasSlot = slots.containsKey(node.name());
    boolean alreadyOut = outOfService(node) || inPhase(node, Phase.UNHEALTHY);
    if (!hasSlot && slots.size() >= MaintenanceStatus.MAX_SLOTS) {
      return Optional.of(Reason.MAINTENANCE_BUDGET);
    }
    if (limitsIgnored() || (alreadyOut && hasSlot)) {
      return Optional.empty();
    }
    if (!alreadyOut && sizeWith(unavailable, node.name()) > limit()) {
      return Optional.of(Reason.MAINTENANCE_BUDGET);
    }
    return sizeWith(domains, domain(node)) > policy.spec().maxDomains()
        ? Optional.of(Reason.MAINTENANCE_TOPOLOGY)
        : Optional.empty();
  }

  private static int sizeWith(SortedSet<String> set, String member) {
    return set.size() + (set.contains(member) ? 0 : 1);
  }

  private String domain(NodeView node) {
    return node.labels().getOrDefault(policy.spec().topologyKey(), "<none>");
  }

  private int limit() {
    return policy.spec().maxUnavailable().ceiling(selected);
  }

  private boolean overridden() {
    return policy.override().activeAt(now);
  }

  private boolean limitsIgnored() {
    return overridden() && policy.override().ignoreLimits();
  }

  /// Describes a wait for this policy.
  Held hold(Reason reason) {
    return holds.computeIfAbsent(reason, this::describe);
  }

  private Held describe(Reason reason) {
    String override =
        "in an emergency, run `kubectl nodewright maintenance-policy override %s --for 1h --reason TEXT`"
            .formatted(policy.name());
    return switch (reason) {
      case MAINTENANCE_POLICY_INVALID ->
          held(
              reason,
              "is invalid: " + policy.problems().getFirst(),
              "correct or delete the policy");
      case MAINTENANCE_WINDOW ->
          held(
              reason,
              "has no open window; the next opens at " + window.until(),
              "wait or, " + override);
      case MAINTENANCE_HEALTH ->
          held(
              reason,
              "has a failing health check: " + healthFailure,
              "fix the cause or, " + override);
      case MAINTENANCE_BUDGET ->
          held(
              reason,
              usage(),
              "wait for unavailable nodes to return, repair them, or raise spec.maxUnavailable");
      case MAINTENANCE_TOPOLOGY ->
          held(
              reason,
              "allows work in %d domain(s) of %s and has slots in %s: %s"
                  .formatted(
                      policy.spec().maxDomains(),
                      policy.spec().topologyKey(),
                      Texts.some(domains),
                      holders(slots.keySet())),
              "wait for those nodes to return, repair them, or raise spec.topology.maxDomains");
      case MAINTENANCE_SLOT -> held(reason, "has not granted a slot yet", "");
      default -> throw new IllegalStateException(reason + " is not a maintenance wait");
    };
  }

  private Held held(Reason reason, String cause, String remedy) {
    return new Held(
        Effect.DELAY, reason, "MaintenancePolicy " + policy.name() + " " + cause, remedy);
  }

  private String usage() {
    if (slots.size() >= MaintenanceStatus.MAX_SLOTS) {
      return "has reached the limit of %d slots: %s"
          .formatted(MaintenanceStatus.MAX_SLOTS, holders(slots.keySet()));
    }
    return "allows %d unavailable node(s) and has %d%s"
        .formatted(
            limit(), unavailable.size(), unavailable.isEmpty() ? "" : ": " + holders(unavailable));
  }

  private String holders(Collection<String> nodes) {
    return Texts.some(nodes.stream().map(node -> node + " (" + holder(node) + ")").toList());
  }

  private String holder(String name) {
    MaintenanceSlot slot = slots.get(name);
    if (slot == null) {
      NodeView node = seen.nodes().get(name);
      return node != null && node.ready() ? "cordoned" : "NotReady";
    }
    return switch (slot.phase()) {
      case CLAIMED, WORKING, REVOKED -> "NodeWright " + slot.nodeWright();
      case UNHEALTHY -> slot.message();
      case SOAKING -> "soaking until " + slot.since().plus(policy.spec().soak());
    };
  }

  /// The status that records these accounts.
  MaintenanceStatus status(SortedMap<String, Long> turns) {
    boolean full =
        slots.size() >= MaintenanceStatus.MAX_SLOTS
            || (selected > 0 && unavailable.size() >= limit() && !limitsIgnored());
    Optional<Reason> obstacle =
        obstacleForAll().or(() -> full ? Optional.of(Reason.MAINTENANCE_BUDGET) : Optional.empty());
    Conditions conditions =
        new Conditions(
            policy.status().conditions(), policy.generation(), now.truncatedTo(ChronoUnit.SECONDS));
    conditions.set(
        MaintenanceStatus.ALLOWED,
        obstacle.isEmpty(),
        obstacle.map(Reason::word).orElse(overridden() ? "Overridden" : "Open"),
        hold(obstacle.orElse(Reason.MAINTENANCE_BUDGET)).cause());
    boolean healthy = healthFailure.isEmpty();
    conditions.set(
        MaintenanceStatus.HEALTHY,
        healthy,
        healthy ? "ChecksPassed" : "CheckFailed",
        healthy ? "no cluster-wide check is failing" : healthFailure);
    if (overridden()) {
      conditions.set(
          MaintenanceStatus.OVERRIDDEN, true, "OverrideActive", policy.override().describe());
    }
    return new MaintenanceStatus(
        slots,
        turns,
        selected,
        unavailable.size(),
        limit(),
        window.open() ? Instant.MAX : window.until(),
        conditions.all());
  }
}
