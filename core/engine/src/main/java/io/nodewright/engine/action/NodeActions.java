package io.nodewright.engine.action;

import java.util.List;

/// The action sequence for one node. The actions run in order, up to the first that fails.
///
/// @param node the node's name; the node may have been deleted
/// @param inProgress whether work on the node has already begun, which gives the sequence priority
/// @param actions never empty
public record NodeActions(String node, boolean inProgress, List<Action> actions) {
  public NodeActions {
    actions = List.copyOf(actions);
  }

  /// @deprecated use [#inProgress]
  @Deprecated
  public boolean atWork() {
    return inProgress();
  }
}
