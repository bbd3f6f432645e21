package io.nodewright.cli.edit;

import io.nodewright.api.Keys;
import io.nodewright.api.node.NodeStates;
import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import java.util.SortedMap;
import tools.jackson.databind.node.ObjectNode;

/// Builds merge patches for a node's `nodeState_<nodewright>` annotation.
final class NodeStatePatches {

  private NodeStatePatches() {}

  /// A patch that stores these package records, or removes the annotation if there are none.
  static ObjectNode store(String nodeWright, SortedMap<PackageRef, PackageRecord> entries) {
    ObjectNode patch = JsonYamlPrinter.object();
    ObjectNode annotations = annotations(patch);
    if (entries.isEmpty()) {
      annotations.putNull(Keys.nodeState(nodeWright));
    } else {
      annotations.put(Keys.nodeState(nodeWright), NodeStates.write(new NodeState.Known(entries)));
    }
    return patch;
  }

  static ObjectNode annotations(ObjectNode patch) {
    return patch.withObjectProperty("metadata").withObjectProperty("annotations");
  }
}
