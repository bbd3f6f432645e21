package io.nodewright.engine.internal.facts;

import io.nodewright.engine.internal.index.NodeIndex;
import io.nodewright.engine.internal.index.NodeSignature;
import io.nodewright.engine.internal.index.NodeSignatures;
import io.nodewright.engine.lifecycle.CurrentRecords;
import io.nodewright.engine.lifecycle.NodeState;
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
import java.util.function.Function;

/// Finds the NodeWrights that run before this one, and the nodes on which they are incomplete.
public final class Predecessors {

  private Predecessors() {}

  /// The nodes that a NodeWright selects, and those on which later NodeWrights must wait for it.
  public record Progress(NodeIndex index, BitSet inScope, BitSet incomplete) {}

  /// Determines on which nodes `self` must wait for earlier NodeWrights.
  public static OrderGate gate(
      FleetSnapshot seen, NodeWrightView self, Function<NodeWrightView, Progress> progress) {
    Place position = self.place();
    List<NodeWrightView> before = new ArrayList<>();
    for (NodeWrightView other : seen.nodeWrights().values()) {
      if (other.place().compareTo(position) < 0) {
        before.add(other);
      }
    }
    before.sort(Comparator.comparing(NodeWrightView::place));
    List<OrderGate.Earlier> earlier = new ArrayList<>(before.size());
    for (NodeWrightView other : before) {
      earlier.add(earlier(other, self, progress.apply(other)));
    }
    return new OrderGate(earlier);
  }

  /// Finds the nodes on which `other` is incomplete. Its package records are evaluated only once
  /// per [NodeSignature].
  ///
  /// @param passesEdits whether the config that has been delivered is enough
  public static Progress progress(
      NodeWrightView other,
      PackageTargets targets,
      boolean passesEdits,
      NodeIndex index,
      RuntimeTaintRules taintRules) {
    // Unlike Scope.select, include new nodes that have yet to be tainted: they are incomplete.
    BitSet inScope = (BitSet) index.selected(other.spec().nodeSelector()).clone();
    inScope.and(index.linux());
    NodeSignatures signatures = index.signatures(other.name());
    BitSet evaluated = new BitSet(signatures.count());
    BitSet holding = new BitSet(signatures.count());
    BitSet incomplete = new BitSet(index.nodes().size());
    for (int position = inScope.nextSetBit(0);
        position >= 0;
        position = inScope.nextSetBit(position + 1)) {
      NodeSignature signature = signatures.at(position);
      if (!evaluated.get(signature.number())) {
        evaluated.set(signature.number());
        holding.set(signature.number(), holdsBack(other, targets, passesEdits, signature.record()));
      }
      if (holding.get(signature.number())
          || taintRules.reapplies(other, index.nodes().value(position))
          || (!other.deleting() && index.nodes().value(position).awaitsChecks(other.name()))) {
        incomplete.set(position);
      }
    }
    return new Progress(index, inScope, incomplete);
  }

  private static OrderGate.Earlier earlier(
      NodeWrightView other, NodeWrightView self, Progress scope) {
    int first = scope.incomplete().nextSetBit(0);
    return new OrderGate.Earlier(
        other.name(),
        other.spec().priority() < self.spec().priority(),
        other.spec().sequencing(),
        other.paused(),
        other.disabled(),
        scope.inScope(),
        scope.incomplete(),
        first < 0 ? "" : scope.index().nodes().name(first),
        other.spec().sequencing() == Sequencing.ALL
            ? firstMissingNode(other, scope.index().nodes())
            : "");
  }

  /// The name of a node that `other` lists in its status but the cache lacks; empty if there is
  /// none. The cache may be incomplete, so with `sequencing: all`, later NodeWrights keep waiting
  /// until `other` confirms that the Node was deleted.
  private static String firstMissingNode(NodeWrightView other, ByName<NodeView> nodes) {
    Cursor<NodeView> seen = nodes.cursor();
    for (String name : other.status().nodeBootIds().keySet()) {
      if (seen.at(name) == null) {
        return name;
      }
    }
    return "";
  }

  /// Whether later NodeWrights must wait for `other` on the node. If `other` is being deleted, they
  /// wait only while it may have something to uninstall.
  private static boolean holdsBack(
      NodeWrightView other, PackageTargets targets, boolean passesEdits, NodeRecord record) {
    if (other.deleting()) {
      return mayUninstall(other, record);
    }
    NodePackages packages = NodePackages.of(targets, record, true);
    return !other.specProblems().isEmpty()
        || !(passesEdits ? packages.settled() : packages.complete());
  }

  public static boolean mayUninstall(NodeWrightView other, NodeRecord record) {
    return other.spec().packages().values().stream()
        .filter(PackageSpec::uninstallEnabled)
        .anyMatch(
            spec ->
                record.state() instanceof NodeState.Unreadable
                    || CurrentRecords.named(record.entries(), spec.name()).isPresent()
                    || CurrentRecords.named(record.managedEntries(), spec.name()).isPresent());
  }
}
