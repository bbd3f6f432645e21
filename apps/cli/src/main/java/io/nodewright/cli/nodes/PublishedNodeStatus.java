package io.nodewright.cli.nodes;

import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageProgress;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Status;
import java.util.Map;

/// Reads a node's status from the Node itself. On large clusters, the NodeWright's status omits the
/// per-node entries.
public final class PublishedNodeStatus {

  private PublishedNodeStatus() {}

  /// The status in the node's annotation, but `waiting` if it was `complete` for an older spec.
  public static Status of(NodeWrightView nodeWright, String annotation, NodeState state) {
    Status status = Status.of(annotation).orElse(Status.WAITING);
    return status == Status.COMPLETE && !complete(nodeWright, state) ? Status.WAITING : status;
  }

  public static boolean complete(NodeWrightView nodeWright, NodeState state) {
    return PackageProgress.nodeComplete(
        state, nodeWright.spec().packages(), nodeWright.deleting(), Map.of());
  }
}
