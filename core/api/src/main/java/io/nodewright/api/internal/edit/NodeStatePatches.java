package io.nodewright.api.internal.edit;

import io.nodewright.api.Keys;
import io.nodewright.api.node.NodeStates;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import java.util.SortedMap;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Builds merge patches for a node's `nodeState_<nodewright>` annotation.
public final class NodeStatePatches {

  private NodeStatePatches() {}

  /// A patch that stores these package records, or removes the annotation if there are none.
  public static ObjectNode store(String nodeWright, SortedMap<PackageRef, PackageRecord> entries) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    ObjectNode annotations = annotations(patch);
    if (entries.isEmpty()) {
      annotations.putNull(Keys.nodeState(nodeWright));
    } else {
      annotations.put(Keys.nodeState(nodeWright), NodeStates.write(new NodeState.Known(entries)));
    }
    return patch;
  }

  public static ObjectNode annotations(ObjectNode patch) {
    return patch.withObjectProperty("metadata").withObjectProperty("annotations");
  }
}
