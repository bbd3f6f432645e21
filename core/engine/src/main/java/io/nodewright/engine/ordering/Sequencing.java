package io.nodewright.engine.ordering;

/// `spec.sequencing`: how later NodeWrights wait for this one.
public enum Sequencing {
  /// Each node continues with the next NodeWright as soon as it is complete.
  NODE,
  /// No node starts a later priority until every node in scope is complete.
  ALL
}
