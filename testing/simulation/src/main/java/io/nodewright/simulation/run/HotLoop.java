package io.nodewright.simulation.run;

import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Detects hot loops: more events in a minute of virtual time than any rollout needs.
final class HotLoop {

  /// The invariant id under which a hot loop is reported.
  static final String ID = "no-hot-loop";

  private static final Duration SPAN = Duration.ofMinutes(1);

  /// The limit for each node and NodeWright. A stage causes about 150 events, and takes at least
  /// three seconds.
  private static final long MOST_OF_A_NODE = 3_000;

  /// Above this count, events are also counted by name for the report.
  private final long suspicious;

  private final long most;
  private final SortedMap<String, Integer> byName = new TreeMap<>();
  private Instant end = Instant.MIN;
  private long steps;

  HotLoop(int nodes, int nodeWrights) {
    most = 6_000L + MOST_OF_A_NODE * nodes * nodeWrights;
    suspicious = most - most / 4;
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
      byName.merge(queue.nextWhat(), 1, Integer::sum);
    }
    return steps > most;
  }

  /// Lists the most frequent recent events.
  String told() {
    StringBuilder told =
        new StringBuilder("%d events within a minute; the last ones:".formatted(steps));
    byName.entrySet().stream()
        .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
        .limit(4)
        .forEach(each -> told.append(" %d %s".formatted(each.getValue(), each.getKey())));
    return told.toString();
  }
}
