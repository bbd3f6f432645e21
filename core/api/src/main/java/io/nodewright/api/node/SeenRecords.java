package io.nodewright.api.node;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.value.NullDefaults;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView;

/// Whether a node still records what was decided on.
public final class SeenRecords {

  private SeenRecords() {}

  /// Whether the NodeWright's record on the node has the text that it had when it was seen.
  ///
  /// @param now the node as it is
  /// @param seen the node as it was decided on
  public static boolean same(Node now, NodeView seen, String nodeWright) {
    String text =
        NullDefaults.map(now.getMetadata().getAnnotations()).get(Keys.nodeState(nodeWright));
    return (text == null ? NodeRecord.ABSENT : text).equals(seen.record(nodeWright).stateText());
  }
}
