package io.nodewright.api.internal.edit;

/// Computes an edit from a node's current state. After a conflict it is called again with the
/// reread node, so that concurrent changes are not overwritten.
@FunctionalInterface
public interface NodeChange {

  PlannedEdit plan(NodeSummary node);
}
