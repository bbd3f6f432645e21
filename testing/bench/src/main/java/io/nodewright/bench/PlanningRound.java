package io.nodewright.bench;

import io.nodewright.engine.Decision;
import io.nodewright.engine.DecisionCache;
import io.nodewright.engine.Engine;
import io.nodewright.engine.snapshot.FleetSnapshot;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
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
    /// Every node and Job is a new, changed object.
    ALL
  }

  @Param("10000")
  public int nodes;

  @Param public Change change = Change.NONE;

  private final Engine engine = new Engine();
  private final DecisionCache memory = new DecisionCache();
  private PlanningFleet fleet = new PlanningFleet(0);
  private FleetSnapshot seen = fleet.snapshot(0);
  private List<Decision> decisions = List.of();
  private int state;

  /// An auxiliary JMH counter for CPU time, which other load on the machine affects less than wall
  /// time.
  @State(Scope.Thread)
  @AuxCounters(AuxCounters.Type.EVENTS)
  public static class CpuCounters {
    /// The CPU time of one round, in milliseconds.
    public double processor;
  }

  /// Creates the cluster and runs a few rounds to reach a steady state.
  @Setup(Level.Trial)
  public void settle() {
    fleet = new PlanningFleet(nodes);
    seen = fleet.snapshot(state);
    for (int i = 0; i < 3; i++) {
      seen = fleet.again(seen);
      decide(new CpuCounters());
      store();
    }
  }

  /// Prepares the snapshot for the next round.
  @Setup(Level.Invocation)
  public void look() {
    seen =
        switch (change) {
          case NONE -> fleet.again(seen);
          case ONE -> fleet.withOneNodeChanged(seen, ++state);
          case ALL -> fleet.snapshot(++state);
        };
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
    for (int k = 0; k < decisions.size(); k++) {
      if (!decisions.get(k).quiet()) {
        fleet.store(k, decisions.get(k).status());
      }
    }
  }
}
