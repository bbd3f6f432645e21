package io.nodewright.simulation.run;

import io.nodewright.simulation.invariant.Findings;
import java.util.Collection;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// The combined results of many seeds. For a passing seed only its coverage counts are kept, so
/// that a run of any length fits in memory.
public final class SeedResults {

  private final CoverageReport report = new CoverageReport();
  private final SortedMap<Long, SeedRun.Result> failed = new TreeMap<>();
  private long seeds;

  void add(SeedRun.Result result) {
    seeds++;
    report.add(result.faults());
    report.add(result.run());
    report.add(result.compared());
    if (!result.passed()) {
      failed.put(result.seed(), result);
    }
  }

  void add(SeedResults other) {
    seeds += other.seeds;
    report.add(other.report);
    failed.putAll(other.failed);
  }

  public long seeds() {
    return seeds;
  }

  /// The failed seeds, in ascending order.
  public Collection<SeedRun.Result> failed() {
    return Collections.unmodifiableCollection(failed.values());
  }

  /// How many seeds violated each invariant. One seed may violate several at once.
  public SortedMap<String, Integer> failuresByInvariant() {
    SortedMap<String, Integer> seeds = new TreeMap<>();
    for (SeedRun.Result result : failed.values()) {
      result.violations().stream()
          .map(Findings.Violation::id)
          .distinct()
          .forEach(id -> seeds.merge(id, 1, Integer::sum));
    }
    return seeds;
  }

  /// The fault and invariant coverage of all seeds.
  public CoverageReport report() {
    return report;
  }
}
