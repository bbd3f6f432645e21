package io.nodewright.cli.edit;

import io.nodewright.cli.cluster.SeenNode;

/// Computes an edit from a node's current state. After a conflict it is called again with the
/// reread node, so that concurrent changes are not overwritten.
@FunctionalInterface
public interface NodeChange {

  Step step(SeenNode node);
}
