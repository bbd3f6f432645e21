package io.nodewright.engine.internal.admission;

import io.nodewright.engine.internal.facts.NodeContext;

/// One condition for starting work on a node. Checks run forevery node in every reconcile and are
/// never cached, so they may read anything in the snapshot.
///
/// A hold also stops a cordoned node between stages. A check that should only prevent new
/// disruptions must be open for nodes whose work has begun.
@FunctionalInterface
public interface AdmissionCheck {
  Admission check(NodeContext node);
}
