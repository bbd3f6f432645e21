package io.nodewright.engine.internal.facts;

import io.nodewright.engine.internal.index.NodeIndex;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.rollout.Selection;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The nodes that a NodeWright selects and can work on, which are said to be "in scope".
///
/// @param inScope the positions of those nodes in `index`
/// @param representatives maps each node's name to a node with identical state. Many names share
///   one object, which makes a scan of a large cluster faster.
/// @param outside all other nodes of the cluster
/// @param repairRound when the current [RepairRound] began; [Instant#EPOCH] if there is none
public record Scope(
    ReconcileContext context,
    NodeIndex index,
    BitSet inScope,
    ByName<NodeContext> nodes,
    ByName<NodeContext> representatives,
    List<NodeView> outside,
    Instant repairRound) {

  public Scope(
      ReconcileContext context,
      NodeIndex index,
      BitSet inScope,
      ByName<NodeContext> nodes,
      ByName<NodeContext> representatives,
      List<NodeView> outside) {
    this(
        context,
        index,
        inScope,
        nodes,
        representatives,
        outside,
        RepairRound.of(context, representatives.values()));
  }

  /// [#repairRound], if a repair is due or running.
  public Optional<Instant> openRepairRound() {
    return Optional.of(repairRound).filter(Instant.EPOCH::isBefore);
  }

  /// The positions in `index` of the Linux nodes that the NodeWright selects, except new nodes that
  /// have yet to be tainted.
  public static BitSet select(
      NodeWrightView nodeWright, NodeIndex index, RuntimeTaintRules taintRules) {
    BitSet inScope = (BitSet) index.selected(nodeWright.spec().nodeSelector()).clone();
    inScope.and(index.linux());
    if (!index.anyUntouched()) {
      return inScope;
    }
    for (int position = inScope.nextSetBit(0);
        position >= 0;
        position = inScope.nextSetBit(position + 1)) {
      if (taintRules.awaitsTaint(index.nodes().value(position))) {
        inScope.clear(position);
      }
    }
    return inScope;
  }

  /// Matches label selectors against [#nodes].
  public Selection selection() {
    return selector -> index.selected(selector, inScope);
  }

  /// Selected nodes that do not run Linux.
  public List<String> unsupported() {
    return selectedOutside().filter(node -> !node.linux()).map(NodeView::name).toList();
  }

  /// Whether a selected node is left out of [#nodes] only until it gets its runtime-required taint.
  public boolean anyAwaitsTaint() {
    return selectedOutside().anyMatch(NodeView::linux);
  }

  private Stream<NodeView> selectedOutside() {
    BitSet positions = (BitSet) index.selected(context.view().spec().nodeSelector()).clone();
    positions.andNot(inScope);
    return positions.stream().mapToObj(index.nodes()::value);
  }
}
