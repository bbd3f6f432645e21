package io.nodewright.simulation.run;

import io.nodewright.simulation.scenario.Mix;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;

/// Whose turn it is: hands out a range of seeds, window by window, the largest scenarios of a
/// window first. One that takes a second never is the last, with all other cores idle. For use by
/// several threads.
final class SeedQueue {

  private static final int WINDOW = 2_000;

  private final Mix mix;
  private final long end;
  private final Queue<Long> window = new ArrayDeque<>();
  private long next;

  /// @param from the first seed
  /// @param count how many
  SeedQueue(Mix mix, long from, long count) {
    this.mix = mix;
    this.next = from;
    this.end = from + count;
  }

  /// The next seed; empty when all were handed out.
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
    seeds.sort(Comparator.comparing(mix::size).reversed()); // stable: else in their order
    window.addAll(seeds);
  }
}
