package io.nodewright.simulation.run;

import io.nodewright.api.value.NullDefaults;
import io.nodewright.engine.Decision;
import io.nodewright.simulation.fault.FaultCounts;
import io.nodewright.simulation.invariant.Convergence;
import io.nodewright.simulation.invariant.Findings;
import io.nodewright.simulation.invariant.Invariants;
import io.nodewright.simulation.mutant.Safeguards;
import io.nodewright.simulation.node.Host;
import io.nodewright.simulation.node.Machine;
import io.nodewright.simulation.operator.WritePlan;
import io.nodewright.simulation.operator.Writer;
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

/// One run of a scenario. It injects the disturbances, repairs everything, and then requires the
/// cluster to converge in time (V-live) and the operator to stop writing (V-quiet). It ends at the
/// first violation.
public final class Run {

  /// The time allowed for convergence after the faults end. Failed Jobs are kept for up to ten
  /// minutes, and an attempt takes up to two.
  private static final Duration LIVE = Duration.ofMinutes(90);

  /// Extra time for each node and NodeWright, since they may have to run one after another.
  private static final Duration LIVE_EACH = Duration.ofMinutes(3);

  /// The time for earlier actions to finish after the faults end, such as reboots and back-offs.
  private static final Duration PENDING = Duration.ofSeconds(100);

  private static final Duration LOOK = Duration.ofSeconds(2);
  private static final Duration REPAIR = Duration.ofMinutes(5);

  /// The time allowed for final writes after the cluster has converged.
  private static final Duration STRAGGLERS = Duration.ofSeconds(15);

  private static final Duration QUIET = Duration.ofMinutes(25);

  private final Scenario scenario;
  private final World world;
  private final WritePlan plan;
  private final RunObserver observer;
  private final Findings findings = new Findings();
  private final Invariants invariants;
  private final Convergence convergence;
  private final HotLoop hotLoop;
  private long operatorChanges;
  private @Nullable Change<?> lastOperatorChange;

  private Run(Scenario scenario, Safeguards safeguards, WritePlan plan, RunObserver observer) {
    this.scenario = scenario;
    this.plan = plan;
    this.observer = observer;
    this.world = new World(scenario, safeguards, plan, this::decided, this::ran);
    Function<String, Optional<Host>> hosts =
        node -> Optional.ofNullable(world.cluster().machines().get(node)).map(Machine::host);
    this.invariants =
        new Invariants(
            scenario, world.queue(), world.cluster().server(), world.origin(), hosts, findings);
    this.convergence = new Convergence(invariants.state(), hosts);
    this.hotLoop = new HotLoop(scenario.nodes().size(), scenario.nodeWrights().size());
    world.cluster().server().observe(this::changed);
  }

  /// Runs a scenario.
  ///
  /// @param plan a crash or lost response at one chosen write
  public static Outcome of(
      Scenario scenario, Safeguards safeguards, WritePlan plan, RunObserver observer) {
    // Between virtual threads, switching to a coroutine needs no kernel context switch.
    return CompletableFuture.supplyAsync(
            () -> new Run(scenario, safeguards, plan, observer).run(), Thread::startVirtualThread)
        .join();
  }

  private Outcome run() {
    try {
      observer.began(scenario.begin());
      world.begin();
      for (Disturbance each : scenario.disturbances()) {
        schedule(each);
      }
      Instant calm = scenario.begin().plus(scenario.calm());
      world.queue().at(calm.plusMillis(1), "calm", this::calm);
      if (runUntil(calm.plusMillis(2))
          && settles(
              Collections.max(List.of(calm, scenario.maintenance().night().lastOpening())))) {
        staysQuiet();
        if (!findings.broken()) {
          invariants.settled();
        }
      }
    } catch (RuntimeException bug) {
      findings.violated("no-bug", world.queue().now(), Bug.shown(bug));
    } finally {
      world.operators().stop();
    }
    observer.ended(world.queue().now());
    return new Outcome(
        scenario,
        findings,
        world.counts(),
        FinalState.of(invariants.state(), world.cluster()),
        invariants.hosts(),
        plan.writes(),
        observer.fingerprint());
  }

  private void schedule(Disturbance disturbance) {
    if (disturbance instanceof Disturbance.Act act) {
      world
          .queue()
          .at(
              scenario.begin().plus(act.from()),
              "user action",
              () -> {
                boolean done = world.users().perform(act.action());
                observer.action(world.queue().now(), act, done);
                if (done) {
                  invariants.acted(act.action());
                }
              });
    }
  }

  private void calm() {
    observer.calm(world.queue().now());
    world.calm();
  }

  /// Runs all events up to that time, and returns false if an invariant was violated.
  private boolean runUntil(Instant when) {
    EventQueue queue = world.queue();
    while (queue.isDueBy(when)) {
      if (hotLoop.tooManyWith(queue)) {
        findings.violated(
            HotLoop.ID,
            queue.now(),
            "%s; the last write: %s".formatted(hotLoop.told(), shown(lastOperatorChange)));
      } else {
        queue.step();
      }
      if (findings.broken()) {
        return false;
      }
    }
    return true;
  }

  private boolean settles(Instant calm) {
    Duration bound =
        LIVE.plus(
            LIVE_EACH.multipliedBy((long) scenario.nodes().size() * scenario.nodeWrights().size()));
    Instant end = calm.plus(bound);
    Instant look = calm.plus(PENDING);
    Instant repair = calm.plus(REPAIR);
    findings.checked("V-live");
    while (true) {
      look = look.plus(LOOK);
      if (!runUntil(look)) {
        return false;
      }
      Optional<String> missing = convergence.missing().or(this::slotInUse);
      if (missing.isEmpty()) {
        return true;
      }
      if (look.isAfter(end)) {
        findings.violated(
            "V-live",
            world.queue().now(),
            "not settled %d minutes after the calm: %s"
                .formatted(bound.toMinutes(), missing.get()));
        return false;
      }
      if (look.isAfter(repair)) {
        repair = look.plus(REPAIR);
        world.calmAgain();
      }
    }
  }

  private Optional<String> slotInUse() {
    return world.cluster().server().list(Kind.MAINTENANCE_POLICY).stream()
        .filter(
            policy ->
                policy.getStatus() != null
                    && !NullDefaults.map(policy.getStatus().slots()).isEmpty())
        .map(policy -> "slots are still in use: " + policy.getStatus().slotSummary())
        .findFirst();
  }

  private void staysQuiet() {
    if (!runUntil(world.queue().now().plus(STRAGGLERS))) {
      return;
    }
    findings.checked("V-quiet");
    long changesBefore = operatorChanges;
    long writesBefore = plan.writes();
    long events =
        world.cluster().server().events().counts().values().stream().mapToInt(each -> each).sum();
    Instant look = world.queue().now();
    Instant end = look.plus(QUIET);
    while (look.isBefore(end) && plan.writes() == writesBefore) {
      look = look.plus(LOOK);
      if (!runUntil(look)) {
        return;
      }
    }
    if (operatorChanges > changesBefore || plan.writes() > writesBefore) {
      findings.violated(
          "V-quiet",
          world.queue().now(),
          "%d writes in a settled world, %d of them changes, the last one: %s"
              .formatted(
                  plan.writes() - writesBefore,
                  operatorChanges - changesBefore,
                  shown(lastOperatorChange)));
    }
    long after =
        world.cluster().server().events().counts().values().stream().mapToInt(each -> each).sum();
    if (after > events) {
      findings.violated(
          "V-quiet", world.queue().now(), "%d events in a settled world".formatted(after - events));
    }
    convergence
        .missing()
        .ifPresent(
            missing ->
                findings.violated(
                    "V-quiet", world.queue().now(), "not settled any more: " + missing));
  }

  private static String shown(@Nullable Change<?> change) {
    return change == null
        ? "none"
        : "%s of %s %s".formatted(change.who(), change.kind().name(), change.name());
  }

  private void changed(Change<?> change) {
    if (Writer.isOperator(change.who())) {
      operatorChanges++;
      lastOperatorChange = change;
    }
    observer.changed(change);
    invariants.changed(change);
  }

  private void ran(
      String node,
      io.nodewright.simulation.node.Host.Moment moment,
      io.nodewright.simulation.node.Host.StageRun run) {
    observer.ran(world.queue().now(), node, moment, run);
    invariants.ran(node, moment, run);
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
    public boolean right() {
      return findings.violations().isEmpty();
    }
  }
}
