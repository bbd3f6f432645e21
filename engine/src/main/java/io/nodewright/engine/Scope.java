package io.nodewright.engine;

import io.nodewright.engine.names.ByName;
import io.nodewright.engine.names.Cursor;
import io.nodewright.engine.ordering.OrderGate;
import io.nodewright.engine.rollout.Selection;
import io.nodewright.engine.snapshot.NodeView;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The nodes as the subject of a pass has to do with them: those in scope, each with what was seen
/// there, and the others.
final class Scope {

  private final Subject subject;
  private final Roster roster;
  private final BitSet inScope;
  private final ByName<NodeCase> alike;
  private final List<NodeView> outside = new ArrayList<>();
  private @Nullable ByName<NodeCase> cases;

  /// @param gate that earlier NodeWrights make
  /// @param known what an earlier pass made of nodes
  Scope(Subject subject, Roster roster, OrderGate gate, ByName<KnownNode> known) {
    this.subject = subject;
    this.roster = roster;
    this.inScope = Fleet.inScope(subject.view(), roster, subject.runtimeGate());
    this.alike = look(gate, known.cursor());
  }

  private ByName<NodeCase> look(OrderGate gate, Cursor<KnownNode> known) {
    ByName<NodeView> nodes = roster.nodes();
    Kinds kinds = new Kinds(subject, roster);
    BitSet members = nodes.placesOf(subject.view().status().nodePriority());
    ByName.Builder<NodeCase> found = new ByName.Builder<>(nodes);
    for (int place = 0; place < nodes.size(); place++) {
      if (!inScope.get(place)) {
        outside.add(nodes.value(place));
        continue;
      }
      NodeCase node =
          new NodeCase(
              subject, nodes, roster.jobs(), place, gate.closedOn(place), members.get(place));
      Kind kind = kinds.of(node, place);
      if (kind == null) {
        node.remember(known.at(nodes.name(place)));
      }
      found.add(nodes.name(place), kind == null ? node : kind.first());
    }
    return found.build();
  }

  /// All nodes of the fleet.
  Roster roster() {
    return roster;
  }

  /// Those in scope by name, each with the node on which the same was seen: itself, or the first of
  /// its kind. A walk over thousands of nodes so meets a handful of objects.
  ByName<NodeCase> alike() {
    return alike;
  }

  /// Those in scope, for who asks for more than nodes of one kind have in common.
  ByName<NodeCase> cases() {
    ByName<NodeCase> known = cases;
    if (known == null) {
      ByName.Builder<NodeCase> each = new ByName.Builder<>(alike);
      int place = inScope.nextSetBit(0);
      for (int i = 0; i < alike.size(); i++) {
        each.add(alike.name(i), alike.value(i).at(place));
        place = inScope.nextSetBit(place + 1);
      }
      known = each.build();
      cases = known;
    }
    return known;
  }

  /// One of those in scope, by its place among them.
  NodeCase itself(int place) {
    NodeCase seen = alike.value(place);
    return seen.kind() == null ? seen : seen.at(roster.nodes().place(alike.name(place)));
  }

  /// Nodes that are there and not in scope.
  List<NodeView> outside() {
    return outside;
  }

  /// Which of those in scope a selector matches.
  Selection selection() {
    return selector -> roster.selected(selector, inScope);
  }

  /// Selected nodes that do not run Linux.
  List<String> unsupported() {
    return selectedOutside().filter(node -> !node.linux()).map(NodeView::name).toList();
  }

  /// Whether a selected node will enter the scope once it has its runtime-required taint.
  boolean anyAwaitsTaint() {
    return selectedOutside().anyMatch(NodeView::linux);
  }

  private Stream<NodeView> selectedOutside() {
    BitSet places = (BitSet) roster.selected(subject.view().spec().nodeSelector()).clone();
    places.andNot(inScope);
    return places.stream().mapToObj(roster.nodes()::value);
  }
}
