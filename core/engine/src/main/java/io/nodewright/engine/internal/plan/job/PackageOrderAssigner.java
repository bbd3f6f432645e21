package io.nodewright.engine.internal.plan.job;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.lifecycle.CurrentRecords;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.snapshot.ConfigMapView;
import io.nodewright.engine.snapshot.FirstNodeClaim;
import io.nodewright.engine.snapshot.NodeOrder;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.status.PublishedStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/// Assigns `SKYHOOK_NODE_ORDER` for one package during one reconcile. The numbers in use are read
/// from the Nodes.
final class PackageOrderAssigner {

  /// How long number 0 is reserved for the node that claimed it. The node must then wait equally
  /// long to claim it again, so that a node whose writes keep failing cannot block others.
  private static final Duration RESERVED = Duration.ofSeconds(30);

  /// The [NodeOrder#rollout] given to a rollout that an earlier operator version began.
  private static final int INHERITED = 1;

  sealed interface Result {

    /// The node has a number.
    ///
    /// @param before actions that must succeed before the number is stored
    record Assigned(NodeOrder order, List<Action> before) implements Result {}

    /// The node must wait: `firstNode` has claimed number 0 and may still be storing it.
    record Wait(String firstNode, Instant until) implements Result {}
  }

  private final ReconcileContext context;
  private final PackageSpec spec;
  private final ConfigMapView configMap;
  private final SortedSet<Integer> taken = new TreeSet<>();
  private FirstNodeClaim claim;
  private boolean claimedNow;

  /// The highest [NodeOrder#rollout] on any node.
  private int latest;

  /// Whether more nodes can join the rollout numbered `latest`: it is for the spec's version, one
  /// of its nodes has begun the config that is delivered now, and it was not reset.
  private boolean open;

  /// Whether a reset has ended every rollout, and no node has started since.
  private boolean reset = true;

  /// How many nodes an earlier operator version started in this rollout without storing a number.
  private int inherited;

  /// Whether one of the `inherited` nodes has begun the config that is delivered now.
  private boolean inheritedOpen;

  private int next;

  /// @param lastAssigned the last number that earlier reconciles assigned; it may not be stored
  ///   yet, or its node may be gone
  PackageOrderAssigner(
      ReconcileContext context, PackageSpec spec, ConfigMapView configMap, NodeOrder lastAssigned) {
    this.context = context;
    this.spec = spec;
    this.configMap = configMap;
    this.claim = configMap.firstNode();
    context.snapshot().nodes().values().forEach(node -> read(node.record(context.name())));
    if (latest > INHERITED || (latest == INHERITED && claim.rollout() == INHERITED)) {
      inherited = 0; // the rollout begun by an earlier operator version has ended
    }
    if (latest == 0 && inheritedOpen && !editNotBegun()) {
      latest = INHERITED;
      open = true;
    } else if (claim.started() && claim.rollout() > latest && claimant().isEmpty()) {
      // Every node of the last rollout was deleted. It keeps 0 taken, unless its config is
      // replaced.
      open = !spec.checksum().differsFrom(claim.configHash());
      if (open) {
        latest = claim.rollout();
        taken.clear();
        taken.add(0);
      }
    } else if (!claim.started()
        && claim.rollout() > latest
        && spec.checksum().matches(claim.configHash())) {
      open = false; // a node is storing number 0 of the next rollout
    }
    next = Math.max(inherited + taken.size(), taken.isEmpty() ? 0 : taken.last() + 1);
    if (lastAssigned.rollout() == latest) {
      next = Math.max(next, lastAssigned.number() + 1);
    }
  }

  private void read(NodeRecord record) {
    NodeOrder order = record.rollout().value().orders().get(spec.name());
    if (order == null) {
      if (entry(record).filter(each -> !each.inUninstallCycle()).isPresent()) {
        inherited++;
        inheritedOpen |= !hasOtherConfig(record);
      }
      return;
    }
    if (order.rollout() > latest) {
      latest = order.rollout();
      open = false;
      reset = true;
      taken.clear();
    }
    reset &= order.rollout() < latest || !order.assigned();
    if (current(order)) {
      taken.add(order.number());
      open = open || (keepsNumber(record) && !hasOtherConfig(record));
    }
  }

  /// Whether some nodes need the delivered config, and the others did not get it from this
  /// NodeWright, as after it was deleted and created again. An edit that an earlier operator
  /// version began shows in its ConfigMap or, if that was lost, in the status or an open stage.
  private boolean editNotBegun() {
    List<NodeRecord> selected =
        context.snapshot().nodes().values().stream()
            .filter(node -> context.view().spec().nodeSelector().matches(node.labels()))
            .map(node -> node.record(context.name()))
            .toList();
    long numbered =
        selected.stream().filter(each -> !each.rollout().value().orders().isEmpty()).count();
    return !claim.configHash().isEmpty()
        && selected.stream().anyMatch(this::hasOtherConfig)
        && context.view().status().nodeOrderOffset() <= numbered
        && selected.stream()
            .filter(each -> !hasOtherConfig(each))
            .flatMap(each -> entry(each).stream())
            .noneMatch(each -> each.state().open());
  }

  private boolean keepsNumber(NodeRecord record) {
    return entry(record).isPresent()
        || record.rollout().value().orderKept()
        || record.state() instanceof NodeState.Unreadable;
  }

  /// A node stores its config digest in the same patch as its number, so the digest tells which
  /// edit the number is for. After a rerun, only the record's backup has it.
  private boolean hasOtherConfig(NodeRecord record) {
    return entry(record)
        .or(() -> Optional.ofNullable(record.managedEntries().get(spec.ref())))
        .filter(each -> spec.checksum().differsFrom(each.configDigest()))
        .isPresent();
  }

  private Optional<PackageRecord> entry(NodeRecord record) {
    return Optional.ofNullable(
        CurrentRecords.of(record.entries(), context.packages()).get(spec.ref()));
  }

  private boolean current(NodeOrder order) {
    return order.rollout() == latest
        && order.assigned()
        && order.version().equals(spec.ref().version());
  }

  Result assign(NodeContext node) {
    NodeOrder own = node.rollout().orders().get(spec.name());
    if (own != null && (open ? current(own) : awaitsReset(node, own))) {
      return new Result.Assigned(own, List.of());
    }
    if (!open) {
      return claimFirst(node);
    }
    int number = inheritedNumber(node).orElse(next);
    taken.add(number);
    next = Math.max(next, number + 1);
    return new Result.Assigned(new NodeOrder(spec.ref().version(), latest, number), List.of());
  }

  /// Whether a reset in progress has yet to patch this node. The node then keeps its old number,
  /// because number 0 must go to a node that has been reset.
  private boolean awaitsReset(NodeContext node, NodeOrder own) {
    return reset
        && own.version().equals(spec.ref().version())
        && node.entries().containsKey(spec.ref());
  }

  /// The node's number in `status.nodeOrder`, as assigned by an earlier operator version. Empty if
  /// that number is taken, or if more nodes have started than the status accounts for.
  private Optional<Integer> inheritedNumber(NodeContext node) {
    PublishedStatus status = context.view().status();
    return Optional.ofNullable(status.nodeOrder().get(node.name()))
        .filter(
            _ ->
                inherited > 0
                    && status.nodeOrderOffset() + status.nodePriority().size()
                        >= inherited + taken.size())
        .filter(number -> !taken.contains(number));
  }

  private Result claimFirst(NodeContext node) {
    Instant now = context.now();
    List<Action> before = new ArrayList<>();
    if (claim.rollout() > latest) {
      boolean own = claim.isOf(node.node());
      Instant expiry = claim.claimed().plus(RESERVED);
      if (own && !claim.started() && now.isBefore(expiry)) {
        claimedNow = true;
        return first(List.of());
      }
      Instant free = own ? expiry.plus(RESERVED) : expiry;
      if (claimedNow || (!own && context.snapshot().busyNodes().containsKey(claim.node()))) {
        return new Result.Wait(claim.node(), now.isBefore(free) ? free : now.plus(RESERVED));
      }
      if (!claim.started() && claimant().isPresent() && now.isBefore(free)) {
        return new Result.Wait(claim.node(), free);
      }
      // Before replacing the claim, read its node from the API server: that node may have stored
      // number 0 without the cache showing it yet.
      before.add(
          Optional.ofNullable(context.snapshot().nodes().get(claim.node()))
              .<Action>map(seen -> new Action.ConfirmNode(seen, context.name()))
              .orElseGet(() -> new Action.ConfirmGone(new TreeSet<>(List.of(claim.node())))));
    }
    claim =
        new FirstNodeClaim(
            Math.max(latest, claim.rollout()) + 1,
            node.name(),
            node.node().uid(),
            now.truncatedTo(ChronoUnit.SECONDS),
            false,
            spec.checksum().hash());
    claimedNow = true;
    before.add(new Action.ClaimFirstNode(configMap, claim));
    return first(before);
  }

  private Result first(List<Action> before) {
    return new Result.Assigned(new NodeOrder(spec.ref().version(), claim.rollout(), 0), before);
  }

  private Optional<NodeView> claimant() {
    return Optional.ofNullable(context.snapshot().nodes().get(claim.node())).filter(claim::isOf);
  }
}
