package io.nodewright.engine;

import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageProgress;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.names.Cursor;
import io.nodewright.engine.ordering.OrderGate;
import io.nodewright.engine.ordering.Place;
import io.nodewright.engine.ordering.Sequencing;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;

/// The nodes and the other NodeWrights, as the subject looks at them: who selects what, and who
/// goes before (05 §1, §12).
final class Fleet {

  private Fleet() {}

  /// The gate that earlier NodeWrights make for the subject.
  static OrderGate gate(
      FleetSnapshot seen, NodeWrightView subject, RuntimeGate runtimeGate, PlanMemory memory) {
    Place place = subject.place();
    List<NodeWrightView> before = new ArrayList<>();
    for (NodeWrightView other : seen.nodeWrights().values()) {
      if (other.place().compareTo(place) < 0) {
        before.add(other);
      }
    }
    before.sort(Comparator.comparing(NodeWrightView::place));
    List<OrderGate.Earlier> earlier = new ArrayList<>(before.size());
    for (NodeWrightView other : before) {
      earlier.add(earlier(other, subject, memory.scope(seen, other, runtimeGate)));
    }
    return new OrderGate(earlier);
  }

  /// Which nodes a NodeWright selects, by place, not to be changed; new nodes that get their taint
  /// first are nobody's (05 §3.1, §13.2).
  static BitSet inScope(NodeWrightView nodeWright, Roster roster, RuntimeGate runtimeGate) {
    BitSet inScope = (BitSet) roster.selected(nodeWright.spec().nodeSelector()).clone();
    inScope.and(roster.linux());
    if (!roster.anyUntouched()) {
      return inScope;
    }
    for (int place = inScope.nextSetBit(0); place >= 0; place = inScope.nextSetBit(place + 1)) {
      if (runtimeGate.heldOut(roster.nodes().value(place))) {
        inScope.clear(place);
      }
    }
    return inScope;
  }

  /// The same, and where the NodeWright holds others back. That depends on its record on the node
  /// alone, so it is asked once for all nodes that look alike.
  static KnownScope scope(NodeWrightView other, Roster roster, RuntimeGate runtimeGate) {
    BitSet inScope = inScope(other, roster, runtimeGate);
    Looks looks = roster.looks(other.name());
    BitSet asked = new BitSet(looks.count());
    BitSet holding = new BitSet(looks.count());
    BitSet incomplete = new BitSet(roster.nodes().size());
    for (int place = inScope.nextSetBit(0); place >= 0; place = inScope.nextSetBit(place + 1)) {
      Look look = looks.at(place);
      if (!asked.get(look.number())) {
        asked.set(look.number());
        holding.set(look.number(), holdsBack(other, look.record()));
      }
      if (holding.get(look.number())) {
        incomplete.set(place);
      }
    }
    return new KnownScope(KnownScope.Basis.of(other), roster, inScope, incomplete);
  }

  private static OrderGate.Earlier earlier(
      NodeWrightView other, NodeWrightView subject, KnownScope scope) {
    int first = scope.incomplete().nextSetBit(0);
    return new OrderGate.Earlier(
        other.name(),
        other.spec().priority() < subject.spec().priority(),
        other.spec().sequencing(),
        other.paused(),
        other.disabled(),
        scope.inScope(),
        scope.incomplete(),
        first < 0 ? "" : scope.roster().nodes().name(first),
        other.spec().sequencing() == Sequencing.ALL ? notSeen(other, scope.roster().nodes()) : "");
  }

  /// A list of nodes that came back short opens no barrier: whether a node is gone is for the
  /// other's own passes to find out, which look for it and drop it from the status.
  private static String notSeen(NodeWrightView other, ByName<NodeView> nodes) {
    Cursor<NodeView> seen = nodes.cursor();
    for (String name : other.status().nodeBootIds().keySet()) {
      if (seen.at(name) == null) {
        return name;
      }
    }
    return "";
  }

  /// Not complete there; one that is being deleted holds back only while it has uninstall work
  /// there, or a record that cannot be read may hide some (05 §12.2).
  private static boolean holdsBack(NodeWrightView other, NodeRecord record) {
    if (other.deleting() && !mayUninstall(other, record)) {
      return false;
    }
    return !PackageProgress.nodeComplete(
        record.state(), other.spec().packages(), other.deleting(), other.status().configUpdates());
  }

  static boolean mayUninstall(NodeWrightView other, NodeRecord record) {
    return other.spec().packages().values().stream()
        .filter(PackageSpec::uninstallEnabled)
        .anyMatch(
            spec ->
                record.state() instanceof NodeState.Unreadable
                    || record.entry(spec.ref()).isPresent());
  }
}
