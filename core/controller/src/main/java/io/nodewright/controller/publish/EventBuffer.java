package io.nodewright.controller.publish;

import io.nodewright.controller.publish.EventDeduplicator.Identity;
import io.nodewright.engine.action.Action;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Queue;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The queue of events to write, warnings first. No warning is dropped. Identical warnings share
/// one entry, so their number is limited by the size of the cluster.
final class EventBuffer {

  /// Limits queued Normal events. Bursts are aggregated first, so only an API outage fills it.
  static final int MAX_NORMAL = 4_096;

  private static final Logger LOG = LoggerFactory.getLogger(EventBuffer.class);

  private final SequencedMap<Identity, Action.Event> warnings = new LinkedHashMap<>();
  private final Queue<Action.Event> normal = new ArrayDeque<>();
  private boolean overflowed;

  synchronized void add(Action.Event event) {
    if (event.warning()) {
      warnings.putIfAbsent(Identity.of(event), event);
    } else if (normal.size() < MAX_NORMAL) {
      normal.add(event);
    } else if (!overflowed) {
      overflowed = true;
      LOG.warn("dropping Normal events: {} are already queued", MAX_NORMAL);
    }
  }

  synchronized Action.@Nullable Event poll() {
    overflowed &= !normal.isEmpty();
    return warnings.isEmpty() ? normal.poll() : warnings.sequencedValues().removeFirst();
  }

  synchronized int size() {
    return warnings.size() + normal.size();
  }
}
