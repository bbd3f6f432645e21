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

/// Emits one event for each node that is still cordoned by a deleted NodeWright. This is a separate
/// scan because a deleted NodeWright is no longer reconciled.
public final class OrphanedCordonEvents {

  private final Consumer<Action.Event> events;
  private final InstantSource clock;
  private final Set<String> reported = new HashSet<>();
  private SortedMap<String, NodeView> nodes = new TreeMap<>();
  private SortedMap<String, NodeWrightView> nodeWrights = new TreeMap<>();

  public OrphanedCordonEvents(Consumer<Action.Event> events, InstantSource clock) {
    this.events = events;
    this.clock = clock;
  }

  /// Reports new orphaned cordons. Does nothing if the nodes and NodeWrights are unchanged.
  public void scan(FleetSnapshot snapshot) {
    if (same(snapshot)) {
      return;
    }
    nodes = snapshot.nodes();
    nodeWrights = snapshot.nodeWrights();
    Set<String> current = new HashSet<>();
    for (OrphanedCordon orphan : OrphanedCordon.of(snapshot)) {
      String key = Keys.cordon(orphan.nodeWright());
      String id = orphan.node().uid() + " " + key;
      current.add(id);
      if (reported.add(id)) {
        events.accept(
            EventType.ORPHANED_CORDON.event(
                new Action.Subject.OfNode(orphan.node().name(), orphan.node().uid()),
                new Action.Subject.Nobody(),
                DrainTexts.orphaned(key),
                clock.instant()));
      }
    }
    reported.retainAll(current);
  }

  /// Whether the nodes and NodeWright names are unchanged. Cheap: unchanged views are reused.
  private boolean same(FleetSnapshot snapshot) {
    return nodes.equals(snapshot.nodes())
        && nodeWrights.keySet().equals(snapshot.nodeWrights().keySet());
  }
}
