package io.nodewright.simulation.server;

/// The part of an object that a write targets. Changes to the other part are ignored.
public enum ObjectPart {
  /// Metadata and spec.
  OBJECT,
  /// The status subresource.
  STATUS
}
