package io.nodewright.simulation.run;

import io.nodewright.simulation.scenario.ScenarioKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;

/// Hands out a range of seeds in chunks, with the largest scenarios of each chunk first. That keeps
/// a slow seed from running last while the other cores are idle. Thread-safe.
final class SeedQueue {

  private static final int WINDOW = 2_000;

  private final ScenarioKind mix;
  private final long end;
  private final Queue<Long> window = new ArrayDeque<>();
  private long next;

  SeedQueue(ScenarioKind mix, long from, long count) {
    this.mix = mix;
    this.next = from;
    this.end = from + count;
  }

  /// The next seed; empty once all have been handed out.
  synchronized OptionalLong next() {
    if (window.isEmpty()) {
      fill();
    }
    Long seed = window.poll();
    return seed == null ? OptionalLong.empty() : OptionalLong.of(seed);
  }

  private void fill() {
    List<Long> seeds = new ArrayList<>();
    while (next < end && seeds.size() < WINDOW) {
      seeds.add(next++);
    }
    seeds.sort(Comparator.comparing(mix::size).reversed()); // a stable sort keeps ties in order
    window.addAll(seeds);
  }
}
