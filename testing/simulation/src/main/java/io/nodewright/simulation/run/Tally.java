package io.nodewright.simulation.run;

import io.nodewright.simulation.invariant.Findings;
import java.util.Collection;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// What came of many seeds: the counts of all, and those that failed. Nothing else is kept of a
/// seed that held, so that a run of any length fits into memory.
public final class Tally {

  private final Report report = new Report();
  private final SortedMap<Long, SeedRun.Result> failed = new TreeMap<>();
  private long seeds;

  /// Takes one seed in.
  void add(SeedRun.Result result) {
    seeds++;
    report.add(result.faults());
    report.add(result.run());
    report.add(result.compared());
    if (!result.right()) {
      failed.put(result.seed(), result);
    }
  }

  /// Takes those of another one in.
  void add(Tally other) {
    seeds += other.seeds;
    report.add(other.report);
    failed.putAll(other.failed);
  }

  /// How many seeds ran.
  public long seeds() {
    return seeds;
  }

  /// Those that failed, by seed.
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

  /// What they met.
  public Report report() {
    return report;
  }
}
