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

/// One planning pass, as JMH runs it: all 10 NodeWrights of [PlanningFleet] decided, one after the
/// other, on one thread. What is decided is not carried out, and nothing is parsed; what is
/// published is stored before the next one.
@State(Scope.Thread)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
public class PlanningPass {

  /// What is new since the pass before.
  public enum Change {
    /// Nothing: another snapshot of the same views.
    NONE,
    /// One node at work is in another state.
    ONE,
    /// Every view is a new object in another state.
    ALL
  }

  /// How many nodes there are.
  @Param("10000")
  public int nodes;

  /// What is new in each pass.
  @Param public Change change = Change.NONE;

  private final Engine engine = new Engine();
  private final DecisionCache memory = new DecisionCache();
  private PlanningFleet fleet = new PlanningFleet(0);
  private FleetSnapshot seen = fleet.snapshot(0);
  private List<Decision> decisions = List.of();
  private int state;

  /// Time of one core, whatever the computer did beside.
  @State(Scope.Thread)
  @AuxCounters(AuxCounters.Type.EVENTS)
  public static class Processor {
    /// Milliseconds of a pass.
    public double processor;
  }

  /// Makes the fleet, and lets it settle.
  @Setup(Level.Trial)
  public void settle() {
    fleet = new PlanningFleet(nodes);
    seen = fleet.snapshot(state);
    for (int i = 0; i < 3; i++) {
      seen = fleet.again(seen);
      decide(new Processor());
      store();
    }
  }

  /// What the next pass sees.
  @Setup(Level.Invocation)
  public void look() {
    seen =
        switch (change) {
          case NONE -> fleet.again(seen);
          case ONE -> fleet.oneOther(seen, ++state);
          case ALL -> fleet.snapshot(++state);
        };
  }

  /// The pass.
  @Benchmark
  public List<Decision> decide(Processor took) {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long began = threads.getCurrentThreadCpuTime();
    decisions = new ArrayList<>();
    for (int k = 0; k < PlanningFleet.NODE_WRIGHTS; k++) {
      decisions.add(engine.decide(seen, PlanningFleet.name(k), PlanningFleet.NOW, memory));
    }
    took.processor = (threads.getCurrentThreadCpuTime() - began) / 1e6;
    return decisions;
  }

  /// Stores what it publishes.
  @TearDown(Level.Invocation)
  public void store() {
    for (int k = 0; k < decisions.size(); k++) {
      if (!decisions.get(k).quiet()) {
        fleet.store(k, decisions.get(k).status());
      }
    }
  }
}
