package io.nodewright.controller.maintenance;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.controller.cache.MaintenancePolicyCache;
import io.nodewright.controller.port.NotLeaderException;
import io.nodewright.controller.port.ParallelCalls;
import io.nodewright.controller.port.RequestFailure;
import io.nodewright.controller.port.Scheduler;
import io.nodewright.controller.publish.EventWriter;
import io.nodewright.engine.Decision;
import io.nodewright.engine.Engine;
import io.nodewright.engine.maintenance.Allocation;
import io.nodewright.engine.maintenance.HealthFacts;
import io.nodewright.engine.maintenance.HealthVerification;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.snapshot.FleetSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Allocates the slots of all MaintenancePolicies in one background task, if any policy exists. A
/// slot is a policy's permission to disrupt one node.
public final class MaintenanceLoop {
  private static final Logger LOG = LoggerFactory.getLogger(MaintenanceLoop.class);

  /// The pause after a round, so that the changes of many nodes are batched into one write.
  private static final Duration PACE = Duration.ofMillis(200);

  private static final Duration BACK_OFF = Duration.ofSeconds(5);

  private final Scheduler scheduler;
  private final MaintenancePolicyCache policies;
  private final HealthMonitor health;
  private final Supplier<Optional<FleetSnapshot>> snapshots;
  private final EventWriter events;
  private final Consumer<RuntimeException> internalErrors;
  private final Map<String, List<String>> wanted = new ConcurrentSkipListMap<>();
  private final AtomicInteger requests = new AtomicInteger();

  /// When the earliest pending timer fires, on the monotonic clock.
  private long timer;

  /// @param snapshots empty unless this replica leads and its caches have synced
  public MaintenanceLoop(
      Scheduler scheduler,
      MaintenancePolicyCache policies,
      HealthMonitor health,
      Supplier<Optional<FleetSnapshot>> snapshots,
      EventWriter events,
      Consumer<RuntimeException> internalErrors) {
    this.scheduler = scheduler;
    this.policies = policies;
    this.health = health;
    this.snapshots = snapshots;
    this.events = events;
    this.internalErrors = internalErrors;
    timer = scheduler.nanoTime();
  }

  /// Records which nodes of a NodeWright are now waiting for a slot.
  public void decided(Decision decision) {
    if (decision.slotsWanted().isEmpty()) {
      wanted.remove(decision.nodeWright());
    } else {
      wanted.put(decision.nodeWright(), decision.slotsWanted());
    }
    wake();
  }

  /// Requests an allocation round, without blocking.
  public void wake() {
    if (!policies.views().isEmpty() && requests.getAndIncrement() == 0) {
      scheduler.spawn(this::run);
    }
  }

  private void run() {
    try {
      for (int served = requests.get(); served > 0; served = requests.addAndGet(-served)) {
        scheduler.sleep(round());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Runs one allocation round, and returns the pause before the next.
  private Duration round() throws InterruptedException {
    try {
      wakeAfter(allocate());
      return PACE;
    } catch (NotLeaderException e) {
      LOG.debug("slot allocation stopped: not the leader");
    } catch (KubernetesClientException e) {
      LOG.atWarn()
          .addKeyValue("error", e.getMessage())
          .log("failed to read a node for slot allocation; retrying");
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("slot allocation failed with an internal error; retrying");
      internalErrors.accept(e);
    }
    wake();
    return BACK_OFF;
  }

  /// Allocates slots and stores the result. Returns when to allocate again if nothing changes.
  private Duration allocate() throws InterruptedException {
    Optional<FleetSnapshot> before = snapshots.get();
    if (before.isEmpty()) {
      wanted.clear();
      return BACK_OFF;
    }
    SortedMap<String, MaintenancePolicyView> checked = before.get().maintenancePolicies();
    health.poll(before.get());
    // Copy the slot requests before taking the snapshot. A node withdraws its request once it is
    // cordoned, so in the opposite order both the request and the cordon could be missed.
    Map<String, List<String>> requested = new TreeMap<>(wanted);
    FleetSnapshot snapshot = snapshots.get().orElse(null);
    if (snapshot == null || !snapshot.maintenancePolicies().equals(checked)) {
      return Duration.ZERO;
    }
    requested.keySet().stream()
        .filter(name -> !snapshot.nodeWrights().containsKey(name))
        .forEach(wanted::remove);
    Allocation allocation = confirmed(snapshot, requested).orElse(null);
    if (allocation == null) {
      return Duration.ZERO;
    }
    health.watch(allocation.watched());
    for (MaintenancePolicyView update : allocation.updates()) {
      store(Objects.requireNonNull(checked.get(update.name())), update);
    }
    if (!allocation.unverified().isEmpty()) {
      return mark(snapshot, allocation.unverified()) ? Duration.ZERO : BACK_OFF;
    }
    Instant now = scheduler.instant();
    return allocation.requeueAt().isBefore(now.plus(health.untilDue()))
        ? Duration.between(now, allocation.requeueAt())
        : health.untilDue();
  }

  /// Writes the nodes' `unverified` annotations, and returns whether every patch succeeded.
  private boolean mark(
      FleetSnapshot snapshot, SortedMap<String, SortedMap<String, HealthVerification>> unverified)
      throws InterruptedException {
    AtomicInteger failures = new AtomicInteger();
    ParallelCalls.forEach(
        scheduler,
        unverified.keySet(),
        name -> {
          if (!health.markUnverified(
              Objects.requireNonNull(snapshot.nodes().get(name)),
              Objects.requireNonNull(unverified.get(name)))) {
            failures.incrementAndGet();
          }
        });
    return failures.get() == 0;
  }

  /// Allocates slots, then confirms the result by rereading the affected nodes. Returns empty if
  /// the snapshot is outdated. If a read changes a health result, as is common just after
  /// maintenance, the allocation is repeated. No node is read twice.
  private Optional<Allocation> confirmed(
      FleetSnapshot snapshot, Map<String, List<String>> requested) throws InterruptedException {
    var all = snapshot.maintenancePolicies().values();
    Set<String> read = new HashSet<>();
    while (true) {
      Map<String, HealthFacts> facts = health.results(all);
      Allocation allocation = Engine.allocate(snapshot, requested, facts, scheduler.instant());
      if (!health.confirm(allocation.confirm().stream().filter(read::add).toList(), snapshot)) {
        return Optional.empty();
      }
      if (facts.equals(health.results(all))) {
        return Optional.of(allocation);
      }
    }
  }

  /// Writes a policy's status. A failure is handled here, so that other policies are still written.
  private void store(MaintenancePolicyView before, MaintenancePolicyView update)
      throws InterruptedException {
    try {
      policies.writeStatus(update);
      PolicyEvents.between(before, update, scheduler.instant()).forEach(events::record);
    } catch (KubernetesClientException e) {
      RequestFailure failure = RequestFailure.of(e);
      (failure.kind() == RequestFailure.Kind.REFUSED ? LOG.atWarn() : LOG.atDebug())
          .addKeyValue("maintenancepolicy", update.name())
          .addKeyValue("error", failure.message())
          .log("failed to update the MaintenancePolicy's status; its nodes wait");
      policies.refresh(update);
      if (failure.kind() != RequestFailure.Kind.PRECONDITION) {
        scheduler.sleep(scheduler.jitter(BACK_OFF));
      }
      wake();
    }
  }

  /// Schedules a round. Timers cannot be cancelled, so a new one is set only if it fires sooner.
  private void wakeAfter(Duration delay) {
    long now = scheduler.nanoTime();
    long pending = timer - now;
    if (!delay.isPositive()) {
      wake();
    } else if (pending <= 0 || delay.plus(PACE).toNanos() < pending) {
      timer = now + delay.toNanos();
      scheduler.after(delay, this::wake);
    }
  }
}
