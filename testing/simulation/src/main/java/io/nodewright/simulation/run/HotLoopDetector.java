package io.nodewright.simulation.run;

import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Detects hot loops: more simulator events in one virtual minute than any rollout needs.
final class HotLoopDetector {

  /// The invariant id under which a hot loop is reported.
  static final String ID = "no-hot-loop";

  private static final Duration SPAN = Duration.ofMinutes(1);

  /// The events allowed per minute for each pair of node and NodeWright. A stage causes about 150
  /// events, and takes at least three seconds.
  private static final long MAX_EVENTS_PER_NODE = 3_000;

  /// Once a minute has more events than this, further ones are counted by name for the report.
  private final long suspicious;

  private final long limit;
  private final SortedMap<String, Integer> byName = new TreeMap<>();
  private Instant end = Instant.MIN;
  private long steps;

  HotLoopDetector(int nodes, int nodeWrights) {
    limit = 6_000L + MAX_EVENTS_PER_NODE * nodes * nodeWrights;
    suspicious = limit - limit / 4;
  }

  /// Counts the queue's next event, and returns whether the limit is exceeded.
  boolean tooManyWith(EventQueue queue) {
    if (!queue.now().isBefore(end)) {
      end = queue.now().plus(SPAN);
      steps = 0;
      byName.clear();
    }
    steps++;
    if (steps > suspicious) {
      byName.merge(queue.nextName(), 1, Integer::sum);
    }
    return steps > limit;
  }

  /// Lists the most frequent recent events.
  String summary() {
    StringBuilder text =
        new StringBuilder("%d events within a minute; the last ones:".formatted(steps));
    byName.entrySet().stream()
        .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
        .limit(4)
        .forEach(each -> text.append(" %d %s".formatted(each.getValue(), each.getKey())));
    return text.toString();
  }
}
