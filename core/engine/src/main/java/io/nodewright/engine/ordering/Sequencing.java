package io.nodewright.engine.ordering;

/// `spec.sequencing`: how later NodeWrights wait for this one.
public enum Sequencing {
  /// A node moves on to the next NodeWright as soon as this one is complete on that node.
  NODE,
  /// No node starts a NodeWright of a later priority until this one is complete on all its nodes.
  ALL
}
