package io.nodewright.simulation.operator;

import io.nodewright.controller.Controller;
import io.nodewright.controller.ControllerSettings;
import io.nodewright.controller.port.WriteFence;
import io.nodewright.controller.reconcile.ReconcileHooks;
import io.nodewright.engine.Decision;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.simulation.mutant.Safeguard;
import io.nodewright.simulation.mutant.Safeguards;
import io.nodewright.simulation.random.SeededRandom;
import io.nodewright.simulation.server.WatchStream;
import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// One operator process: the production [Controller], with a stand-in for leader election.
final class OperatorProcess implements ReconcileHooks {
  /// The lease duration. It outlasts any run, so that only the scenario ends a leadership.
  private static final Duration LEASE = Duration.ofDays(365);

  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(2);

  /// The operator starts no more nodes while this many are waiting for the API server or the Job
  /// controller. Lower than in production, so that small simulated clusters reach the limit.
  private static final int MAX_BACKLOG = 4;

  private final EventQueue queue;
  private final SeededRandom random;
  private final Safeguards safeguards;
  private final DecisionListener listener;
  private final SimulatedScheduler scheduler;
  private final Network network;
  private final WriteFence fence;
  private final SimulatedApi api;
  private final Controller controller;

  OperatorProcess(
      OperatorProcessContext environment,
      OperatorSettings settings,
      String instance,
      SeededRandom random,
      WriteFaultPlan plan,
      DecisionListener listener) {
    this.random = random;
    this.listener = listener;
    queue = environment.queue();
    safeguards = settings.safeguards();
    scheduler = new SimulatedScheduler(queue, random, environment.faults().clockSkew(instance));
    network = new Network(environment, instance, scheduler, plan);
    fence = WriteFence.closed(scheduler::nanoTime, LEASE);
    api = new SimulatedApi(environment, instance, scheduler, network, fence);
    controller =
        new Controller(
            safeguards.applyTo(api),
            scheduler,
            fence,
            new ControllerSettings(
                settings.engine(), settings.jobs(), "", instance, STALL_TIMEOUT, MAX_BACKLOG),
            new SimulatedLibrary(safeguards.planner()),
            new SimulatedProbe(),
            this);
  }

  void start() {
    var _ = controller.startWatches().thenRun(controller::cachesSynced);
  }

  void lead() {
    fence.renewed(scheduler.nanoTime());
    controller.startedLeading();
  }

  /// Makes the lease expire at that time.
  void leadUntil(Instant when) {
    if (safeguards.on(Safeguard.FENCE)) {
      queue.at(when, "lease expires", fence::close);
    }
  }

  void freeze(Instant until) {
    scheduler.freeze(until);
    network.frozen(until);
  }

  void kill() {
    scheduler.kill();
    api.watches().forEach(WatchStream::close);
    network.died(random);
  }

  boolean dead() {
    return scheduler.dead();
  }

  void shiftClock(Duration by) {
    scheduler.shiftClock(by);
  }

  void breakWatches(Duration until, boolean emptyFirst) {
    api.watches().forEach(watch -> watch.disconnectAndRelist(until, emptyFirst));
  }

  List<CacheDifference> cacheDifferences() {
    return api.cacheDifferences();
  }

  SortedMap<String, Long> cacheCorrections() {
    return controller.cacheCorrections();
  }

  @Override
  public Optional<Duration> delay(String nodeWright) {
    scheduler.reconciling(nodeWright);
    return Optional.empty();
  }

  @Override
  public SortedMap<String, String> busyNodes(
      String nodeWright, SortedMap<String, String> inProgress) {
    return safeguards.on(Safeguard.BUSY_NODES) ? inProgress : new TreeMap<>();
  }

  @Override
  public void decided(FleetSnapshot snapshot, Decision decision) {
    network.decided(decision.nodeWright());
    listener.decided(queue.now(), snapshot, decision);
  }

  /// In production the controller would recover, but here an internal error must fail the run.
  @Override
  public void internalError(RuntimeException error) {
    throw error;
  }
}
