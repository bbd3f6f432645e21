package io.nodewright.simulation.run;

import io.nodewright.simulation.mutant.Safeguards;
import io.nodewright.simulation.scenario.Disturbance;
import io.nodewright.simulation.scenario.Scenario;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;

/// Minimizes a failing scenario by removing disturbances one at a time, as long as the same
/// invariant is still violated. After [#MAX_RUNS] runs or [#TIME_LIMIT], it returns the best result
/// so far.
public final class Shrinker {

  static final int MAX_RUNS = 60;

  /// The wall-clock time after which no further run starts.
  static final Duration TIME_LIMIT = Duration.ofSeconds(20);

  private final Safeguards safeguards;

  /// @param safeguards the safeguards with which the scenario fails
  public Shrinker(Safeguards safeguards) {
    this.safeguards = safeguards;
  }

  /// The ids of the disturbances that can all be removed together.
  ///
  /// @param invariant the id of the invariant that must still be violated
  public Set<Integer> removable(Scenario failing, String invariant) {
    long begun = System.nanoTime();
    int tries = 0;
    Set<Integer> out = new TreeSet<>();
    boolean smaller = true;
    while (smaller) {
      smaller = false;
      for (Disturbance each : failing.disturbances()) {
        if (out.contains(each.id())) {
          continue;
        }
        if (tries == MAX_RUNS || System.nanoTime() - begun > TIME_LIMIT.toNanos()) {
          return out;
        }
        tries++;
        out.add(each.id());
        if (fails(failing.without(out), invariant)) {
          smaller = true;
        } else {
          out.remove(each.id());
        }
      }
    }
    return out;
  }

  private boolean fails(Scenario scenario, String invariant) {
    return SeedRun.once(scenario, safeguards, new RunObserver()).violations().stream()
        .anyMatch(violation -> violation.id().equals(invariant));
  }
}
