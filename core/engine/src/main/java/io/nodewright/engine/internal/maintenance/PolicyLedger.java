package io.nodewright.engine.internal.maintenance;

import io.nodewright.engine.internal.admission.Admission.Held;
import io.nodewright.engine.internal.shared.PolicyCapacity;
import io.nodewright.engine.maintenance.HealthVerification;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.maintenance.MaintenanceSlot;
import io.nodewright.engine.maintenance.MaintenanceSlot.Phase;
import io.nodewright.engine.maintenance.MaintenanceStatus;
import io.nodewright.engine.maintenance.Window;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// One MaintenancePolicy's slots and limits at one point in time. [MaintenanceCheck] and
/// [SlotAllocator] both use it to decide whether a node may be disrupted, so they cannot disagree.
final class PolicyLedger {
  private final MaintenancePolicyView policy;
  private final FleetSnapshot snapshot;
  private final Instant now;
  private final String healthFailure;
  private final ControlPlaneLimit controlPlane;
  private final Window.State window;
  private final SortedMap<String, MaintenanceSlot> slots;
  private final SortedSet<String> unavailable = new TreeSet<>();
  private final SortedSet<String> domains = new TreeSet<>();

  /// The hold for each reason, cached because thousands of nodes share its message.
  private final SortedMap<Reason, Held> holds = new TreeMap<>();

  private final PolicyCapacity capacity;
  private final PolicyCapacity.Limits limits;

  PolicyLedger(
      MaintenancePolicyView policy,
      SortedMap<String, MaintenanceSlot> slots,
      String healthFailure,
      ControlPlaneLimit controlPlane,
      FleetSnapshot snapshot,
      Instant now) {
    this.controlPlane = controlPlane;
    this.policy = policy;
    this.snapshot = snapshot;
    this.now = now;
    this.healthFailure = healthFailure;
    this.window = Window.stateOf(policy.spec().windows(), now);
    this.slots = new TreeMap<>(slots);
    unavailable.addAll(slots.keySet());
    this.capacity = PolicyCapacity.of(policy, snapshot.nodes().values());
    this.limits = capacity.at(now);
    capacity.unavailable().forEach(node -> unavailable.add(node.name()));
    slots.forEach(
        (name, slot) -> {
          NodeView node = snapshot.nodes().get(name);
          domains.add(node == null ? shown(slot.location().domain()) : domain(node));
        });
  }

  /// Whether the node is cordoned or NotReady, so that disrupting it costs no further capacity. A
  /// node that is merely marked for removal may still be serving.
  static boolean outOfService(NodeView node) {
    return node.unschedulable() || !node.ready();
  }

  MaintenancePolicyView policy() {
    return policy;
  }

  boolean selects(NodeView node) {
    return policy.spec().nodeSelector().matches(node.labels());
  }

  List<NodeView> claimed() {
    return slots.keySet().stream()
        .flatMap(name -> Stream.ofNullable(snapshot.nodes().get(name)))
        .filter(node -> inPhase(node, Phase.CLAIMED))
        .toList();
  }

  Optional<MaintenanceSlot> slot(String node) {
    return Optional.ofNullable(slots.get(node));
  }

  private boolean inPhase(NodeView node, Phase phase) {
    return slot(node.name()).filter(slot -> slot.phase() == phase).isPresent();
  }

  /// Whether the node may be drained under the policy's `maxUnavailable`: it has just claimed a
  /// slot, or it is still cordoned under a slot that any NodeWright claimed earlier.
  boolean granted(NodeView node) {
    return inPhase(node, Phase.CLAIMED) || (node.unschedulable() && inPhase(node, Phase.WORKING));
  }

  void put(NodeView node, MaintenanceSlot slot) {
    MaintenanceSlot located = slot.at(MaintenanceSlot.Location.of(policy.spec(), node.labels()));
    slots.put(node.name(), located);
    controlPlane.count(node.name(), located);
    unavailable.add(node.name());
    domains.add(domain(node));
    holds.clear();
  }

  private boolean windowClosed() {
    return !window.open() && !overridden();
  }

  /// When a window next opens or closes, or the override expires.
  Instant validUntil() {
    Instant expiry = policy.override().until();
    return overridden() && expiry.isBefore(window.until()) ? expiry : window.until();
  }

  /// Why a disruption of the node may not start, whether or not it has a slot.
  Optional<Reason> obstacle(NodeView node) {
    return obstacleForAll()
        // Exempt an unhealthy node from cluster-wide checks: it may be the reason they fail.
        .filter(reason -> reason != Reason.MAINTENANCE_HEALTH || !failing(node))
        .or(() -> exceededLimit(node))
        .or(() -> quorum(node));
  }

  /// Why a node that is already cordoned may not begin its stages.
  Optional<Reason> obstacleToDrain(NodeView node) {
    if (!policy.readable()) {
      return Optional.of(Reason.MAINTENANCE_POLICY_UNREADABLE);
    }
    return windowClosed() ? Optional.of(Reason.MAINTENANCE_WINDOW) : quorum(node);
  }

  private boolean failing(NodeView node) {
    HealthVerification verification = node.verifications().get(policy.name());
    return verification != null && !verification.failure().isEmpty();
  }

  private Optional<Reason> quorum(NodeView node) {
    return !limits.protectsControlPlane() || controlPlane.blockers(node).isEmpty()
        ? Optional.empty()
        : Optional.of(Reason.MAINTENANCE_CONTROL_PLANE);
  }

  Optional<Reason> obstacleForAll() {
    if (!policy.readable()) {
      return Optional.of(Reason.MAINTENANCE_POLICY_UNREADABLE);
    }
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
    boolean alreadyOut = outOfService(node) || inPhase(node, Phase.UNHEALTHY) || failing(node);
    if (!hasSlot && slots.size() >= MaintenanceStatus.MAX_SLOTS) {
      return Optional.of(Reason.MAINTENANCE_BUDGET);
    }
    if (alreadyOut && hasSlot) {
      return Optional.empty();
    }
    if (!alreadyOut && sizeWith(unavailable, node.name()) > limits.nodes()) {
      return Optional.of(Reason.MAINTENANCE_BUDGET);
    }
    return sizeWith(domains, domain(node)) > limits.domains()
        ? Optional.of(Reason.MAINTENANCE_TOPOLOGY)
        : Optional.empty();
  }

  /// Whether the budget and the topology limit allow all these nodes to be disrupted at once.
  boolean hasRoom(List<NodeView> nodes) {
    List<NodeView> own = nodes.stream().filter(this::selects).toList();
    long moreNodes = own.stream().filter(node -> !unavailable.contains(node.name())).count();
    long moreDomains =
        own.stream().map(this::domain).distinct().filter(each -> !domains.contains(each)).count();
    return unavailable.size() + moreNodes <= limits.nodes()
        && domains.size() + moreDomains <= limits.domains();
  }

  /// Whether a group that has no slot yet exceeds the budget only because other nodes are soaking.
  boolean fitsOnlyAfterSoak(List<NodeView> group) {
    List<NodeView> own = group.stream().filter(this::selects).toList();
    long excess =
        unavailable.size()
            + own.stream().filter(node -> !unavailable.contains(node.name())).count()
            - limits.nodes();
    if (excess <= 0 || own.stream().anyMatch(this::granted)) {
      return false;
    }
    long soaking = slots.values().stream().filter(slot -> slot.phase() == Phase.SOAKING).count();
    return excess <= soaking - own.stream().filter(node -> inPhase(node, Phase.SOAKING)).count();
  }

  boolean protectsControlPlane() {
    return limits.protectsControlPlane();
  }

  Held holdForPods(List<String> members) {
    return messages().controlPlanePods(members);
  }

  Held holdGroup(int size) {
    return messages().group(size);
  }

  private static int sizeWith(SortedSet<String> set, String member) {
    return set.size() + (set.contains(member) ? 0 : 1);
  }

  private String domain(NodeView node) {
    return shown(node.labels().getOrDefault(policy.spec().topologyKey(), ""));
  }

  private static String shown(String domain) {
    return domain.isEmpty() ? "<none>" : domain;
  }

  boolean overridden() {
    return policy.override().activeAt(now);
  }

  /// The hold, with cause and remedy, for a node that this policy makes wait.
  Held hold(Reason reason, NodeView node) {
    return reason == Reason.MAINTENANCE_CONTROL_PLANE
        ? messages().controlPlane(controlPlane.blockers(node))
        : hold(reason);
  }

  Held hold(Reason reason) {
    return holds.computeIfAbsent(reason, _ -> messages().of(reason));
  }

  private PolicyMessages messages() {
    return new PolicyMessages(policy, snapshot, usage(), healthFailure, window.until());
  }

  /// The current use of the policy's budget.
  ///
  /// @param withTopologyKey how many selected nodes have the topology label
  /// @param full whether `maxUnavailable` or the limit on slots has been reached
  record Usage(
      SortedMap<String, MaintenanceSlot> slots,
      SortedSet<String> unavailable,
      SortedSet<String> domains,
      int selected,
      int withTopologyKey,
      int limit,
      boolean full) {}

  Usage usage() {
    int selected = capacity.selected().size();
    long withTopologyKey =
        capacity.selected().stream()
            .filter(node -> node.labels().containsKey(policy.spec().topologyKey()))
            .count();
    boolean full =
        slots.size() >= MaintenanceStatus.MAX_SLOTS
            || (selected > 0 && unavailable.size() >= limits.nodes());
    return new Usage(
        slots,
        unavailable,
        domains,
        selected,
        (int) withTopologyKey,
        capacity.maxUnavailable(),
        full);
  }
}
