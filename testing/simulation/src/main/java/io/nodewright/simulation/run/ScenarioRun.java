package io.nodewright.simulation.run;

import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.engine.Decision;
import io.nodewright.simulation.fault.FaultCounts;
import io.nodewright.simulation.invariant.ConvergenceCheck;
import io.nodewright.simulation.invariant.DriftCheck;
import io.nodewright.simulation.invariant.Findings;
import io.nodewright.simulation.invariant.Invariants;
import io.nodewright.simulation.mutant.Safeguards;
import io.nodewright.simulation.node.Host;
import io.nodewright.simulation.node.Machine;
import io.nodewright.simulation.operator.ClientNames;
import io.nodewright.simulation.operator.WriteFaultPlan;
import io.nodewright.simulation.scenario.Disturbance;
import io.nodewright.simulation.scenario.Scenario;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// One run of a scenario. It injects the disturbances and then repairs everything. The cluster must
/// then converge in time (invariant `V-live`), and the operator must stop writing (invariant
/// `V-quiet`). The run ends at the first violation.
public final class ScenarioRun {

  /// The time allowed for convergence after the faults end. It must cover several retries: a failed
  /// Job is kept for up to ten minutes, and each attempt takes up to two minutes.
  private static final Duration CONVERGENCE_TIMEOUT = Duration.ofMinutes(90);

  /// Extra time for each node and NodeWright, since they may have to run one after another.
  private static final Duration TIMEOUT_PER_NODE = Duration.ofMinutes(3);

  /// The time allowed for reboots, back-offs and the like to finish after the faults end.
  private static final Duration PENDING = Duration.ofSeconds(100);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
  private static final Duration INVARIANT_INTERVAL = Duration.ofSeconds(30);
  private static final Duration REPAIR = Duration.ofMinutes(5);

  /// The time allowed for final writes after the cluster has converged.
  private static final Duration STRAGGLERS = Duration.ofSeconds(15);

  /// The further time for events: a flood of them is summarized 30 s after it began.
  private static final Duration EVENT_SUMMARIES = Duration.ofSeconds(16);

  private final Scenario scenario;
  private final SimulatedSystem system;
  private final WriteFaultPlan plan;
  private final RunObserver observer;
  private final Findings findings = new Findings();
  private final Invariants invariants;
  private final ConvergenceCheck convergence;
  private final DriftCheck drift;
  private final CacheCheck caches;
  private final HotLoopDetector hotLoop;

  private @Nullable Change<?> lastOperatorChange;

  private ScenarioRun(
      Scenario scenario, Safeguards safeguards, WriteFaultPlan plan, RunObserver observer) {
    this.scenario = scenario;
    this.plan = plan;
    this.observer = observer;
    this.system =
        new SimulatedSystem(
            scenario, safeguards, plan, (at, _, decision) -> decided(at, decision), this::ran);
    Function<String, Optional<Host>> hosts =
        node -> Optional.ofNullable(system.cluster().machines().get(node)).map(Machine::host);
    this.invariants =
        new Invariants(
            scenario, system.queue(), system.cluster().server(), system.origin(), hosts, findings);
    this.convergence = new ConvergenceCheck(invariants.state(), hosts);
    this.drift = new DriftCheck(invariants.state(), hosts, scenario);
    this.caches = new CacheCheck(system, findings);
    this.hotLoop = new HotLoopDetector(scenario.nodes().size(), scenario.nodeWrights().size());
    system.cluster().server().observe(this::changed);
  }

  /// Runs a scenario.
  ///
  /// @param plan a crash or lost response at one chosen write
  public static Outcome of(
      Scenario scenario, Safeguards safeguards, WriteFaultPlan plan, RunObserver observer) {
    // Run on a virtual thread, so that switching to a coroutine needs no kernel context switch.
    return CompletableFuture.supplyAsync(
            () -> new ScenarioRun(scenario, safeguards, plan, observer).run(),
            Thread::startVirtualThread)
        .join();
  }

  private Outcome run() {
    try {
      observer.began(scenario.begin());
      system.begin();
      for (Disturbance each : scenario.disturbances()) {
        schedule(each);
      }
      pollInvariants();
      Instant faultsEnd = scenario.begin().plus(scenario.faultsEnd());
      system.queue().at(faultsEnd.plus(PENDING), "cache check", caches::run);
      system.queue().at(faultsEnd.plusMillis(1), "calm", this::endFaults);
      if (runUntil(faultsEnd.plusMillis(2))
          && settles(
              Collections.max(List.of(faultsEnd, scenario.maintenance().night().lastOpening())))) {
        staysQuiet();
        if (!findings.broken()) {
          caches.run();
          invariants.settled();
        }
      }
    } catch (RuntimeException bug) {
      findings.violated("no-bug", system.queue().now(), ExceptionSummary.shown(bug));
    } finally {
      system.operators().stop();
    }
    observer.ended(system.queue().now());
    return new Outcome(
        scenario,
        findings,
        system.counts(),
        FinalState.of(invariants.state(), system.cluster()),
        invariants.hosts(),
        plan.writes(),
        observer.fingerprint());
  }

  private void schedule(Disturbance disturbance) {
    if (disturbance instanceof Disturbance.TimedAction act) {
      system
          .queue()
          .at(
              scenario.begin().plus(act.from()),
              "user action",
              () -> {
                boolean done = system.users().perform(act.action());
                observer.action(system.queue().now(), act, done);
                if (done) {
                  invariants.acted(act.action());
                }
              });
    }
  }

  private void pollInvariants() {
    invariants.polled();
    system.queue().after(INVARIANT_INTERVAL, "invariant check", this::pollInvariants);
  }

  private void endFaults() {
    observer.faultsEnded(system.queue().now());
    system.recover();
  }

  /// Runs all events up to that time, and returns false if an invariant was violated.
  private boolean runUntil(Instant when) {
    EventQueue queue = system.queue();
    while (queue.isDueBy(when)) {
      if (hotLoop.tooManyWith(queue)) {
        findings.violated(
            HotLoopDetector.ID,
            queue.now(),
            "%s; the last write: %s".formatted(hotLoop.summary(), shown(lastOperatorChange)));
      } else {
        queue.step();
      }
      if (findings.broken()) {
        return false;
      }
    }
    return true;
  }

  private boolean settles(Instant faultsEnd) {
    Duration bound =
        CONVERGENCE_TIMEOUT.plus(
            TIMEOUT_PER_NODE.multipliedBy(
                (long) scenario.nodes().size() * scenario.nodeWrights().size()));
    Instant end = faultsEnd.plus(bound);
    Instant nextPoll = faultsEnd.plus(PENDING);
    Instant repair = faultsEnd.plus(REPAIR);
    findings.checked("V-live");
    findings.checked(DriftCheck.ID);
    while (true) {
      nextPoll = nextPoll.plus(POLL_INTERVAL);
      if (!runUntil(nextPoll)) {
        return false;
      }
      Optional<String> unfinished =
          convergence.missing(nextPoll).or(this::slotInUse).or(this::soaking);
      Optional<String> missing = unfinished.or(drift::missing);
      if (missing.isEmpty()) {
        return true;
      }
      if (nextPoll.isAfter(end)) {
        findings.violated(
            unfinished.isPresent() ? "V-live" : DriftCheck.ID,
            system.queue().now(),
            "not settled %d minutes after the last fault: %s"
                .formatted(bound.toMinutes(), missing.get()));
        return false;
      }
      if (nextPoll.isAfter(repair)) {
        repair = nextPoll.plus(REPAIR);
        system.recoverAgain();
      }
    }
  }

  private Optional<String> slotInUse() {
    return system.cluster().server().list(Kind.MAINTENANCE_POLICY).stream()
        .filter(
            policy ->
                policy.getStatus() != null
                    && !NullDefaults.map(policy.getStatus().slots()).isEmpty())
        .map(policy -> "slots are still in use: " + policy.getStatus().slotSummary())
        .findFirst();
  }

  /// A soak after live work has no slot.
  private Optional<String> soaking() {
    return system.cluster().server().list(Kind.NODE).stream()
        .filter(
            node ->
                NullDefaults.map(node.getMetadata().getAnnotations()).containsKey(Keys.UNVERIFIED))
        .map(node -> node.getMetadata().getName() + " is still being verified")
        .findFirst();
  }

  private void staysQuiet() {
    // The clock stops at the last event that is due, which may be earlier than this.
    Instant writesEnd = system.queue().now().plus(STRAGGLERS);
    if (!runUntil(writesEnd)) {
      return;
    }
    findings.checked("V-quiet");
    var quiet = new QuietPeriod(system.cluster().server(), invariants.state(), plan);
    Instant nextPoll = system.queue().now();
    system
        .queue()
        .at(writesEnd.plus(EVENT_SUMMARIES), "events must have ended", quiet::countEventsFromNow);
    Instant end = nextPoll.plus(quiet.length());
    while (nextPoll.isBefore(end) && quiet.violation().isEmpty()) {
      nextPoll = nextPoll.plus(POLL_INTERVAL);
      if (!runUntil(nextPoll)) {
        return;
      }
    }
    Instant now = system.queue().now();
    quiet
        .violation()
        .or(() -> Optional.of(quiet.newEvents() + " events").filter(_ -> quiet.newEvents() > 0))
        .or(() -> convergence.missing(now))
        .or(drift::missing)
        .ifPresent(
            problem -> findings.violated("V-quiet", now, "in a settled cluster: " + problem));
  }

  private static String shown(@Nullable Change<?> change) {
    return change == null
        ? "none"
        : "%s of %s %s".formatted(change.who(), change.kind().name(), change.name());
  }

  private void changed(Change<?> change) {
    if (ClientNames.isOperator(change.who())) {

      lastOperatorChange = change;
    }
    observer.changed(change);
    caches.changed(change);
    invariants.changed(change);
  }

  private void ran(
      String node,
      io.nodewright.simulation.node.Host.Milestone milestone,
      io.nodewright.simulation.node.Host.StageRun run) {
    observer.ran(system.queue().now(), node, milestone, run);
    invariants.ran(node, milestone, run);
  }

  private void decided(Instant at, Decision decision) {
    observer.decided(at, decision);
    invariants.decided(at, decision);
  }

  /// The result of a run.
  ///
  /// @param end the final state, for comparing runs
  /// @param hosts the final state of each package on each host
  /// @param writes how many writes the operator attempted
  /// @param fingerprint a hash of all stored changes, which is equal for identical runs
  public record Outcome(
      Scenario scenario,
      Findings findings,
      FaultCounts faults,
      FinalState end,
      SortedMap<String, String> hosts,
      long writes,
      long fingerprint) {

    /// Whether every invariant held.
    public boolean passed() {
      return findings.violations().isEmpty();
    }
  }
}
