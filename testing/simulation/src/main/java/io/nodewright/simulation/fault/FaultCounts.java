package io.nodewright.simulation.fault;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// Counts how often each fault occurred, by name.
public final class FaultCounts {

  private final SortedMap<String, Long> counts = new TreeMap<>();

  public void fired(String fault) {
    counts.merge(fault, 1L, Long::sum);
  }

  public void add(FaultCounts other) {
    other.counts.forEach((fault, count) -> counts.merge(fault, count, Long::sum));
  }

  public SortedMap<String, Long> byName() {
    return Collections.unmodifiableSortedMap(counts);
  }
}
