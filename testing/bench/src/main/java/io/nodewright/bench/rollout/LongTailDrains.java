package io.nodewright.bench.rollout;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.stream.IntStream;

/// Log-normally distributed drain times from a fixed seed, and the shortest possible duration of a
/// rollout with those times.
///
/// @param seconds each node's drain time, indexed by node number
record LongTailDrains(List<Double> seconds) {
  static final int MAX_SECONDS = 180;
  private static final double MEDIAN_SECONDS = 15;
  private static final double SIGMA = 1;

  /// The minimum duration of a stage: the Job controller reacts to pod events only after this
  /// delay.
  private static final double STAGE_SECONDS = 1;

  static LongTailDrains of(int nodes) {
    Random random = new Random(1);
    return new LongTailDrains(
        IntStream.range(0, nodes)
            .mapToObj(
                _ ->
                    Math.min(MAX_SECONDS, MEDIAN_SECONDS * Math.exp(SIGMA * random.nextGaussian())))
            .toList());
  }

  /// The rollout's duration if `slots` nodes run at a time, in name order, with no delay other than
  /// their drains and stages.
  double idealSeconds(int slots, int stages) {
    Queue<Double> freeAt = new PriorityQueue<>(Collections.nCopies(slots, 0.0));
    IntStream.range(0, seconds.size())
        .boxed()
        .sorted(Comparator.comparing(ClusterPopulator::node))
        .forEach(node -> freeAt.add(freeAt.remove() + seconds.get(node) + stages * STAGE_SECONDS));
    return Collections.max(freeAt);
  }
}
