package io.nodewright.controller.publish;

import io.nodewright.engine.action.Action;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/// Suppresses repeated warnings. Counting them in a Kubernetes `EventSeries` instead would need
/// RBAC permission to patch events. Not thread-safe.
final class EventDeduplicator {

  /// How often an ongoing warning is repeated. Well below Kubernetes' one-hour event retention.
  private static final Duration PAUSE = Duration.ofMinutes(10);

  /// A warning that recurs after a gap this long counts as new and is written again.
  private static final Duration GAP = Duration.ofMinutes(1);

  private static final int MAX_ENTRIES = 4_096;

  private final Map<Identity, LastOccurrence> recorded =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Identity, LastOccurrence> eldest) {
          return size() > MAX_ENTRIES;
        }
      };

  record Identity(
      Action.Subject regarding, Action.Subject related, String reason, String action, String note) {

    static Identity of(Action.Event event) {
      return new Identity(
          event.regarding(), event.related(), event.reason(), event.action(), event.note());
    }
  }

  private record LastOccurrence(Instant recorded, Instant seen) {}

  /// Whether to suppress the event because an equal one was recorded recently.
  boolean repeats(Action.Event event) {
    if (!event.warning()) {
      return false; // Normal events report transitions, so none is a repeat
    }
    Identity identity = Identity.of(event);
    LastOccurrence before = recorded.get(identity);
    boolean repeats =
        before != null
            && event.at().isBefore(before.seen().plus(GAP))
            && event.at().isBefore(before.recorded().plus(PAUSE));
    if (before != null && repeats) {
      recorded.put(identity, new LastOccurrence(before.recorded(), event.at()));
    }
    return repeats;
  }

  /// Call after the event was written, so that its repeats are suppressed.
  void recorded(Action.Event event) {
    if (event.warning()) {
      recorded.put(Identity.of(event), new LastOccurrence(event.at(), event.at()));
    }
  }
}
