package io.nodewright.bench.rollout;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.stream.IntStream;

/// Log-normal drain times, which are the same in every run, and the shortest rollout they allow.
///
/// @param seconds by node number
record LongTail(List<Double> seconds) {
  static final int MAX_SECONDS = 180;
  private static final double MEDIAN_SECONDS = 15;
  private static final double SIGMA = 1;

  /// The Job controller reacts to a pod's events after this delay, whatever the operator does.
  private static final double STAGE_SECONDS = 1;

  static LongTail of(int nodes) {
    Random random = new Random(1);
    return new LongTail(
        IntStream.range(0, nodes)
            .mapToObj(
                _ ->
                    Math.min(MAX_SECONDS, MEDIAN_SECONDS * Math.exp(SIGMA * random.nextGaussian())))
            .toList());
  }

  /// The wall time if nodes start in name order the moment a slot is free, and take only the time
  /// of their drain and stages.
  double idealSeconds(int slots, int stages) {
    Queue<Double> freeAt = new PriorityQueue<>(Collections.nCopies(slots, 0.0));
    IntStream.range(0, seconds.size())
        .boxed()
        .sorted(Comparator.comparing(ClusterPopulator::node))
        .forEach(node -> freeAt.add(freeAt.remove() + seconds.get(node) + stages * STAGE_SECONDS));
    return Collections.max(freeAt);
  }
}
