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

/// One run of a scenario, from its beginning to the peace after its calm: disturbed until the calm,
/// then put right, then settled within a bound (V-live), then quiet (V-quiet). Ends at the first
/// violation.
public final class Run {

  /// From the calm to a settled world, at most: failed Jobs live up to ten minutes, attempts up to
  /// two.
  private static final Duration LIVE = Duration.ofMinutes(90);

  /// So much longer for each node and NodeWright: in a large fleet one may come after the other.
  private static final Duration LIVE_EACH = Duration.ofMinutes(3);

  /// What was begun before the calm ends: machines come back, pauses are over.
  private static final Duration PENDING = Duration.ofSeconds(100);

  private static final Duration LOOK = Duration.ofSeconds(2);
  private static final Duration REPAIR = Duration.ofMinutes(5);

  /// From a settled world to the last writes that follow from it.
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

  /// @return false when a violation ended the run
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

  /// What came of a run.
  ///
  /// @param end the world as it is in the end, for comparisons of runs
  /// @param hosts what the specs govern on the hosts in the end
  /// @param writes how many writes operators began
  /// @param fingerprint of all that happened; equal runs have equal ones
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
