package io.nodewright.engine.internal.facts;

import io.nodewright.engine.names.ByName;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// What one reconcile of a NodeWright passes to the next. It travels as the `emittedEvents` of the
/// decision and the snapshot, and is never stored, so losing it must never cost safety:
///
/// - [#idleTimer]: the ten minutes begin again, unless the status has the wait.
/// - [#lastOrder]: numbering continues from the numbers on the Nodes.
/// - [#wasHealthy]: a logged node that is deleted meanwhile counts as lost, which holds the
///   rollout.
/// - [#text]: events repeat, a paced write is retried at once, one repeated inspection goes
///   uncounted, and the error of a deleted pod is unknown.
public record EngineMemory(SortedMap<String, String> entries) {
  // All other keys begin with a node's name, which has no space.
  private static final String IDLE = " idle ";
  private static final String ORDER = " order ";
  private static final String HEALTHY = " healthy ";

  /// How long a node has made no progress.
  ///
  /// @param state a fingerprint of its progress, without spaces
  public record IdleTimer(Instant since, Instant due, String state, String reason) {}

  /// The latest `SKYHOOK_NODE_ORDER` of a package, whose write may be in flight.
  public record LastOrder(int rollout, int number, String node) {}

  /// The node's timer. The empty name has that of the NodeWright's own writes.
  public Optional<IdleTimer> idleTimer(String node) {
    return fields(IDLE + node, 4)
        .map(parts -> new IdleTimer(time(parts[0]), time(parts[1]), parts[2], parts[3]));
  }

  public Optional<LastOrder> lastOrder(String packageName) {
    return fields(ORDER + packageName, 3)
        .map(
            parts ->
                new LastOrder(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]), parts[2]));
  }

  /// Whether the Node was idle and healthy when it was last seen.
  public boolean wasHealthy(String uid) {
    return entries.containsKey(HEALTHY + uid);
  }

  /// What the node's plan remembered about a topic, such as an emitted event or a Job's last error.
  public Optional<String> text(String node, String topic) {
    return Optional.ofNullable(entries.get(node + " " + topic));
  }

  public EngineMemory idleTimers() {
    return startingWith(IDLE);
  }

  public EngineMemory textsOf(String node) {
    return startingWith(node + " ");
  }

  public boolean isEmpty() {
    return entries.isEmpty();
  }

  private EngineMemory startingWith(String prefix) {
    return new EngineMemory(entries.subMap(prefix, prefix + Character.MAX_VALUE));
  }

  private Optional<String[]> fields(String key, int count) {
    return Optional.ofNullable(entries.get(key)).map(text -> text.split(" ", count));
  }

  private static Instant time(String millis) {
    return Instant.ofEpochMilli(Long.parseLong(millis));
  }

  /// Collects the next reconcile's memory. Whatever is not put again is forgotten.
  public static final class Builder {
    private final SortedMap<String, String> entries = new TreeMap<>();

    public void putIdleTimer(String node, IdleTimer timer) {
      entries.put(
          IDLE + node,
          timer.since().toEpochMilli()
              + " "
              + timer.due().toEpochMilli()
              + " "
              + timer.state()
              + " "
              + timer.reason());
    }

    public void putLastOrder(String packageName, LastOrder order) {
      entries.put(ORDER + packageName, order.rollout() + " " + order.number() + " " + order.node());
    }

    public void putHealthy(String uid) {
      entries.put(HEALTHY + uid, "");
    }

    public void putText(String node, String topic, String text) {
      entries.put(node + " " + topic, text);
    }

    public void putAll(EngineMemory other) {
      entries.putAll(other.entries());
    }

    public EngineMemory build() {
      return new EngineMemory(ByName.copyOf(entries));
    }
  }
}
