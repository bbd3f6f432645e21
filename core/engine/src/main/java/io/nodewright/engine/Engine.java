package io.nodewright.engine;

import io.nodewright.engine.internal.Reconcile;
import io.nodewright.engine.internal.admission.AdmissionCheck;
import io.nodewright.engine.internal.admission.BatchCheck;
import io.nodewright.engine.internal.admission.Checks;
import io.nodewright.engine.internal.checks.AdmissionChecks;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.internal.maintenance.SlotAllocator;
import io.nodewright.engine.internal.shared.Unavailability;
import io.nodewright.engine.maintenance.Allocation;
import io.nodewright.engine.maintenance.HealthFacts;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.PublishedStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// A pure function from a cluster snapshot and a time to the actions and status of one NodeWright.
/// [Reconcile#run] lists the steps.
public final class Engine {
  /// Back-pressure: once this many of a NodeWright's nodes are waiting for the API server or the
  /// Job controller, the operator starts work on no further nodes.
  public static final int MAX_BACKLOG = 64;

  private final Checks.Factory checkFactory;

  /// An engine with the standard checks for whether work may start on a node.
  public Engine() {
    this(AdmissionChecks::nodeChecks);
  }

  Engine(Function<Scope, List<AdmissionCheck>> nodeChecks) {
    this(nodeChecks, AdmissionChecks::batchChecks);
  }

  Engine(
      Function<Scope, List<AdmissionCheck>> nodeChecks,
      Function<Scope, List<BatchCheck>> batchChecks) {
    checkFactory = scope -> new Checks(nodeChecks.apply(scope), batchChecks.apply(scope));
  }

  /// Decides what to do about `nodeWright`. The decision has no actions if the snapshot lacks that
  /// NodeWright.
  public Decision decide(FleetSnapshot snapshot, String nodeWright, Instant now) {
    return decide(snapshot, nodeWright, now, new DecisionCache());
  }

  /// Like [#decide(FleetSnapshot, String, Instant)], but faster, because it reuses earlier results
  /// from the cache.
  public Decision decide(
      FleetSnapshot snapshot, String nodeWright, Instant now, DecisionCache cache) {
    return decide(snapshot, nodeWright, now, cache, Integer.MAX_VALUE);
  }

  /// Like [#decide(FleetSnapshot, String, Instant, DecisionCache)], but starts work on at most
  /// `maxStarts` idle nodes. The others stay in their batch and start later.
  public Decision decide(
      FleetSnapshot snapshot, String nodeWright, Instant now, DecisionCache cache, int maxStarts) {
    return cache
        .get(snapshot, nodeWright, now)
        .orElseGet(() -> reconcile(snapshot, nodeWright, now, cache, maxStarts));
  }

  /// @deprecated pass a [DecisionCache]
  @Deprecated
  public Decision decide(FleetSnapshot snapshot, String nodeWright, Instant now, PlanMemory cache) {
    return decide(snapshot, nodeWright, now, (DecisionCache) cache);
  }

  /// @deprecated pass a [DecisionCache]
  @Deprecated
  public Decision decide(
      FleetSnapshot snapshot, String nodeWright, Instant now, PlanMemory cache, int maxStarts) {
    return decide(snapshot, nodeWright, now, (DecisionCache) cache, maxStarts);
  }

  /// Decides the slots and status of every MaintenancePolicy.
  ///
  /// @param wanted the latest [Decision#slotsWanted] of each NodeWright
  /// @param health by policy name; a policy without an entry passes its checks
  public static Allocation allocate(
      FleetSnapshot snapshot,
      Map<String, List<String>> wanted,
      Map<String, HealthFacts> health,
      Instant now) {
    return new SlotAllocator(snapshot.inEffect(), health, now).run(wanted);
  }

  /// Whether the node counts against a MaintenancePolicy's `maxUnavailable` even without a slot.
  public static boolean unavailable(NodeView node) {
    return Unavailability.of(node).isPresent();
  }

  private Decision reconcile(
      FleetSnapshot snapshot, String name, Instant now, DecisionCache cache, int maxStarts) {
    FleetSnapshot inEffect = snapshot.inEffect();
    NodeWrightView view = inEffect.nodeWrights().get(name);
    if (view == null) {
      Instant resync = now.plus(snapshot.settings().idleInterval());
      return new Decision(
          name, List.of(), List.of(), List.of(), PublishedStatus.NONE, List.of(), resync);
    }
    Reconcile.Result result =
        new Reconcile(new ReconcileContext(inEffect, view, now), cache.plans(), maxStarts)
            .run(checkFactory);
    Decision decision =
        new Decision(
            name,
            result.nodes(),
            result.own(),
            result.verdicts(),
            result.status(),
            List.of(),
            result.requeueAt(),
            result.podsWanted(),
            result.memory().entries(),
            result.slotsWanted(),
            result.drift(),
            result.workloadsWanted());
    cache.put(decision, result.validity().of(snapshot));
    return decision;
  }
}
