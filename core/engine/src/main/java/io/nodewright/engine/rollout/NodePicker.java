package io.nodewright.engine.rollout;

import java.util.List;
import java.util.stream.IntStream;

/// Chooses the nodes of one compartment that start next. Nodes are identified by their index among
/// the selected nodes, in name order.
@FunctionalInterface
public interface NodePicker {
  NodePicker BY_NAME = (waiting, _, free) -> waiting.limit(free).boxed().toList();

  /// Returns at most `free` of the waiting nodes.
  ///
  /// @param waiting the nodes that could start, in name order
  /// @param running the nodes that have started and can proceed
  List<Integer> pick(IntStream waiting, List<Integer> running, int free);
}
