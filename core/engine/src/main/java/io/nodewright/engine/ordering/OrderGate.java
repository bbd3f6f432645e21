package io.nodewright.engine.ordering;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/// Determines on which nodes a NodeWright must wait for NodeWrights that run before it. The gate is
/// "closed" on those nodes. Nodes are identified by their index among all nodes, in name order.
public final class OrderGate {

  /// The value for a NodeWright that waits for no other.
  public static final OrderGate OPEN = new OrderGate(List.of());

  private final List<Blocker> blockers = new ArrayList<>();

  /// Evaluates the earlier NodeWrights.
  ///
  /// @param earlier all NodeWrights that come before this one by priority and name
  public OrderGate(List<Earlier> earlier) {
    for (Earlier other : earlier) {
      if (!other.disabled() || other.paused()) { // disabled ones block only if paused
        add(other);
      }
    }
  }

  /// The state of an earlier NodeWright.
  ///
  /// @param smallerPriority whether it comes first by priority, rather than only by name
  /// @param inScope the nodes that it selects
  /// @param incomplete the selected nodes on which it is not complete
  /// @param firstIncomplete the name of the first incomplete node; empty if there is none
  /// @param notSeen a node that its status lists but the cache lacks, and that may therefore be
  ///   incomplete; empty if there is none
  public record Earlier(
      String name,
      boolean smallerPriority,
      Sequencing sequencing,
      boolean paused,
      boolean disabled,
      BitSet inScope,
      BitSet incomplete,
      String firstIncomplete,
      String notSeen) {

    private boolean barrier() {
      return sequencing == Sequencing.ALL && smallerPriority;
    }
  }

  /// A wait for the earlier NodeWright named `by`, with its cause as a message.
  public record Closed(String by, String why) {}

  /// One reason to wait, and the nodes that it applies to.
  ///
  /// @param everywhere whether it applies to all nodes, rather than only to those in `where`
  private record Blocker(boolean everywhere, BitSet where, Closed closed) {}

  private void add(Earlier other) {
    if (other.paused()) {
      blockers.add(blocker(other, other.inScope(), " is paused"));
    }
    if (other.incomplete().isEmpty()) {
      if (other.barrier() && !other.notSeen().isEmpty()) {
        blockers.add(new Blocker(true, other.incomplete(), behindMissingNode(other)));
      }
      return;
    }
    if (other.barrier()) {
      blockers.add(new Blocker(true, other.incomplete(), behindBarrier(other)));
    } else {
      blockers.add(blocker(other, other.incomplete(), " is not complete on this node"));
    }
  }

  /// The first NodeWright that must be waited for on this node; empty if there is none.
  ///
  /// @param node the node's index among all nodes
  public Optional<Closed> closedOn(int node) {
    for (Blocker blocker : blockers) {
      if (blocker.everywhere() || blocker.where().get(node)) {
        return Optional.of(blocker.closed());
      }
    }
    return Optional.empty();
  }

  /// The wait that applies to all nodes: an incomplete NodeWright with `sequencing: all` and a
  /// lower priority number. Empty if there is none.
  public Optional<Closed> barrier() {
    for (Blocker blocker : blockers) {
      if (blocker.everywhere()) {
        return Optional.of(blocker.closed());
      }
    }
    return Optional.empty();
  }

  private static Blocker blocker(Earlier other, BitSet where, String what) {
    return new Blocker(false, where, new Closed(other.name(), "NodeWright " + other.name() + what));
  }

  private static Closed behindMissingNode(Earlier other) {
    return new Closed(
        other.name(),
        "NodeWright %s (sequencing: all) has node %s, which is missing from the node list"
            .formatted(other.name(), other.notSeen()));
  }

  private static Closed behindBarrier(Earlier other) {
    return new Closed(
        other.name(),
        "NodeWright %s (sequencing: all) is not complete on %d node(s), first %s"
            .formatted(other.name(), other.incomplete().cardinality(), other.firstIncomplete()));
  }
}
