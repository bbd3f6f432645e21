package io.nodewright.api.internal.edit;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Builds JSON merge patches.
public final class MergePatches {

  private MergePatches() {}

  /// Adds a null to `patch` for each field that only `previous` has.
  public static void addRemovals(ObjectNode patch, JsonNode previous) {
    previous.forEachEntry(
        (key, value) -> {
          if (!patch.has(key)) {
            patch.putNull(key);
          } else if (patch.path(key) instanceof ObjectNode child) {
            addRemovals(child, value);
          }
        });
  }
}
