package io.nodewright.simulation.run;

import io.nodewright.simulation.fault.FaultCounts;
import io.nodewright.simulation.invariant.Findings;
import io.nodewright.simulation.mutant.Safeguards;
import io.nodewright.simulation.operator.WriteFaultPlan;
import io.nodewright.simulation.scenario.Scenario;
import java.util.List;
import java.util.stream.Stream;

/// Runs one seed's scenario and, for some seeds, the crash and isolation comparisons.
public final class SeedRun {

  /// One in this many seeds also gets a [CrashEquivalenceCheck].
  private static final int CRASHES = 100;

  /// One in this many seeds also gets an [FailureIsolationCheck].
  private static final int ISOLATIONS = 100;

  private static final int SAMPLES = 2;

  private SeedRun() {}

  public static Result of(Scenario scenario, Safeguards safeguards) {
    long seed = scenario.seed();
    Result result = once(scenario, safeguards, new RunObserver());
    Findings compared = result.compared();
    if (result.passed() && Math.floorMod(seed, CRASHES) == 0) {
      new CrashEquivalenceCheck(safeguards, compared).sample(scenario, SAMPLES);
    }
    // Skip scenarios with a MaintenancePolicy, where a broken node is meant to block the others.
    if (result.passed()
        && Math.floorMod(seed, ISOLATIONS) == 1
        && scenario.maintenance().limits().isEmpty()) {
      new FailureIsolationCheck(safeguards, compared).compare(scenario);
    }
    return result;
  }

  /// Runs the scenario and its [StatusWipeCheck], but no crash or isolation comparison.
  static Result once(Scenario scenario, Safeguards safeguards, RunObserver observer) {
    ScenarioRun.Outcome outcome =
        ScenarioRun.of(scenario, safeguards, WriteFaultPlan.none(), observer);
    Findings compared = new Findings();
    StatusWipeCheck.compare(outcome, safeguards, compared);
    return new Result(scenario.seed(), outcome.findings(), compared, outcome.faults());
  }

  /// The result of one seed.
  ///
  /// @param run the findings of its main run
  /// @param compared the findings of its comparisons
  public record Result(long seed, Findings run, Findings compared, FaultCounts faults) {

    /// Whether every invariant held.
    public boolean passed() {
      return run.violations().isEmpty() && compared.violations().isEmpty();
    }

    /// All violations. Those found by comparing runs come first, because they name the cause.
    public List<Findings.Violation> violations() {
      return Stream.concat(compared.violations().stream(), run.violations().stream()).toList();
    }

    /// The first violation.
    ///
    /// @throws java.util.NoSuchElementException if there is none
    public Findings.Violation first() {
      return violations().getFirst();
    }
  }
}
