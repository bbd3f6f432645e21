package io.nodewright.controller.publish;

import io.nodewright.engine.action.Action;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/// The warnings recorded lately: one that comes again and again with the same words is recorded
/// again only after a while (04 §18), so that what is refused for hours fills no log. A series in
/// the stored event would say how often, and needs the right to change events. Of one thread.
final class EventDeduplicator {

  /// Events live for an hour: what still stands is always among those that people see.
  private static final Duration PAUSE = Duration.ofMinutes(10);

  /// What comes later is no repetition: it happened once more.
  private static final Duration GAP = Duration.ofMinutes(1);

  private static final int MAX_ENTRIES = 4_096;

  private final Map<Identity, Times> recorded =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Identity, Times> eldest) {
          return size() > MAX_ENTRIES;
        }
      };

  /// What makes two warnings the same.
  private record Identity(
      Action.Subject regarding, Action.Subject related, String reason, String action, String note) {

    static Identity of(Action.Event event) {
      return new Identity(
          event.regarding(), event.related(), event.reason(), event.action(), event.note());
    }
  }

  private record Times(Instant recorded, Instant seen) {}

  /// Takes an event in.
  ///
  /// @return whether it is not recorded, since the same was so lately
  boolean repeats(Action.Event event) {
    if (!event.warning()) {
      return false; // told at transitions
    }
    Identity identity = Identity.of(event);
    Times before = recorded.get(identity);
    boolean repeats =
        before != null
            && event.at().isBefore(before.seen().plus(GAP))
            && event.at().isBefore(before.recorded().plus(PAUSE));
    if (before != null && repeats) {
      recorded.put(identity, new Times(before.recorded(), event.at()));
    }
    return repeats;
  }

  /// Notes that the event was recorded.
  void recorded(Action.Event event) {
    if (event.warning()) {
      recorded.put(Identity.of(event), new Times(event.at(), event.at()));
    }
  }
}
