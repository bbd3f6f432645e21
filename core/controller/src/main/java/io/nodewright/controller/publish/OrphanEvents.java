package io.nodewright.controller.publish;

import io.nodewright.api.Keys;
import io.nodewright.engine.OrphanedCordon;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.EventType;
import io.nodewright.engine.drain.DrainTexts;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Emits one event for each cordon whose NodeWright no longer exists. No reconcile of that
/// NodeWright could report it.
public final class OrphanEvents {

  private final Consumer<Action.Event> events;
  private final InstantSource clock;
  private final Set<String> told = new HashSet<>();
  private SortedMap<String, NodeView> nodes = new TreeMap<>();
  private SortedMap<String, NodeWrightView> nodeWrights = new TreeMap<>();

  public OrphanEvents(Consumer<Action.Event> events, InstantSource clock) {
    this.events = events;
    this.clock = clock;
  }

  /// Checks a snapshot, unless its nodes and NodeWrights are unchanged.
  public void scan(FleetSnapshot seen) {
    if (same(seen)) {
      return;
    }
    nodes = seen.nodes();
    nodeWrights = seen.nodeWrights();
    Set<String> there = new HashSet<>();
    for (OrphanedCordon orphan : OrphanedCordon.of(seen)) {
      String key = Keys.cordon(orphan.nodeWright());
      String once = orphan.node().uid() + " " + key;
      there.add(once);
      if (told.add(once)) {
        events.accept(
            EventType.ORPHANED_CORDON.event(
                new Action.Subject.OfNode(orphan.node().name(), orphan.node().uid()),
                new Action.Subject.Nobody(),
                DrainTexts.orphaned(key),
                clock.instant()));
      }
    }
    told.retainAll(there);
  }

  /// Cheap even for a large fleet, because unchanged views are the same instances.
  private boolean same(FleetSnapshot seen) {
    return nodes.equals(seen.nodes()) && nodeWrights.keySet().equals(seen.nodeWrights().keySet());
  }
}
