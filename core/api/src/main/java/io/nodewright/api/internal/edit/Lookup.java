package io.nodewright.api.internal.edit;

import io.nodewright.engine.snapshot.NodeWrightView;

/// The result of looking up a NodeWright by name.
public sealed interface Lookup {
  record Found(NodeWrightView view) implements Lookup {}

  record NotFound() implements Lookup {}

  /// The request failed with the error message `why`.
  record Unreadable(String why) implements Lookup {}
}
