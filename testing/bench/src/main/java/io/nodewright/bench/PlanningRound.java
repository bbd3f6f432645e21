package io.nodewright.bench;

import io.nodewright.engine.Decision;
import io.nodewright.engine.DecisionCache;
import io.nodewright.engine.Engine;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/// The JMH benchmark of one planning round: the engine computes a decision for each of the 10
/// NodeWrights of [PlanningFleet], on one thread. Nothing is parsed and no action is executed, but
/// the resulting statuses are stored for the next round.
@State(Scope.Thread)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
public class PlanningRound {

  /// How the snapshot differs from that of the previous round.
  public enum Change {
    /// A new snapshot of the same objects.
    NONE,
    /// One in-progress node has changed.
    ONE,
    /// Every node and Job is another object, and every package record has changed.
    ALL
  }

  @Param("10000")
  public int nodes;

  @Param public Change change = Change.NONE;

  private final Engine engine = new Engine();
  private final DecisionCache memory = new DecisionCache();
  private final SortedMap<String, NodeWrightView> nodeWrights = new TreeMap<>();
  private FleetSnapshot seen = new PlanningFleet(0).snapshot(0);
  private List<FleetSnapshot> alternating = List.of();
  private List<Decision> decisions = List.of();
  private int round;

  /// An auxiliary JMH counter for CPU time, which other load on the machine affects less than wall
  /// time.
  @State(Scope.Thread)
  @AuxCounters(AuxCounters.Type.EVENTS)
  public static class CpuCounters {
    /// The CPU time of one round, in milliseconds.
    public double processor;
  }

  /// Creates the two states of the cluster between which the rounds alternate.
  @Setup(Level.Trial)
  public void settle() {
    PlanningFleet fleet = new PlanningFleet(nodes);
    FleetSnapshot first = fleet.snapshot(0);
    FleetSnapshot second =
        switch (change) {
          case NONE -> first;
          case ONE -> withNodes(first, fleet.snapshot(1), Set.of(first.jobs().firstKey()));
          case ALL -> withNodes(first, fleet.snapshot(1), first.nodes().keySet());
        };
    alternating = List.of(first, second);
    nodeWrights.putAll(first.nodeWrights());
  }

  private static FleetSnapshot withNodes(
      FleetSnapshot base, FleetSnapshot changed, Set<String> names) {
    SortedMap<String, NodeView> nodes = new TreeMap<>(base.nodes());
    SortedMap<String, List<JobFacts>> jobs = new TreeMap<>(base.jobs());
    for (String name : names) {
      nodes.put(name, Objects.requireNonNull(changed.nodes().get(name)));
      jobs.replace(name, changed.jobsOn(name));
    }
    return base.toBuilder().nodes(nodes).jobs(jobs).build();
  }

  /// Prepares the snapshot for the next round.
  @Setup(Level.Invocation)
  public void look() {
    FleetSnapshot next = alternating.get(++round % 2);
    seen =
        next.toBuilder()
            .nodes(new TreeMap<>(next.nodes()))
            .jobs(new TreeMap<>(next.jobs()))
            .nodeWrights(nodeWrights)
            .build();
  }

  @Benchmark
  public List<Decision> decide(CpuCounters took) {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long began = threads.getCurrentThreadCpuTime();
    decisions = new ArrayList<>();
    for (int k = 0; k < PlanningFleet.NODE_WRIGHTS; k++) {
      decisions.add(engine.decide(seen, PlanningFleet.name(k), PlanningFleet.NOW, memory));
    }
    took.processor = (threads.getCurrentThreadCpuTime() - began) / 1e6;
    return decisions;
  }

  /// Stores the statuses that the round produced.
  @TearDown(Level.Invocation)
  public void store() {
    for (Decision decision : decisions) {
      if (!decision.quiet()) {
        nodeWrights.computeIfPresent(
            decision.nodeWright(), (_, view) -> view.toBuilder().status(decision.status()).build());
      }
    }
  }
}
