package io.nodewright.api.node;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView;

/// Checks whether a node's package state has changed since a decision was made.
public final class SeenRecords {

  private SeenRecords() {}

  /// Whether the NodeWright's `nodeState` annotation is unchanged.
  ///
  /// @param seen the view that the decision was based on
  public static boolean same(Node now, NodeView seen, String nodeWright) {
    String text =
        NullDefaults.map(now.getMetadata().getAnnotations()).get(Keys.nodeState(nodeWright));
    return (text == null ? NodeRecord.ABSENT : text).equals(seen.record(nodeWright).stateText());
  }
}
