package io.nodewright.agent.json;

import java.util.List;

/// A parsed JSON document.
///
/// @param doubledKeys JSON pointers of duplicate keys; the last value of each was used
public record JsonDocument(Json value, List<String> doubledKeys) {

  public JsonDocument {
    doubledKeys = List.copyOf(doubledKeys);
  }
}
