package io.nodewright.api.resource;

import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// The `stopped-compartments` annotation of a NodeWright.
final class StoppedCompartments {
  private static final JsonMapper JSON = new JsonMapper();

  private StoppedCompartments() {}

  /// Maps each stopped compartment to its count of consecutive failed batches. A malformed
  /// annotation counts as absent; the operator rewrites it from the status.
  static SortedMap<String, Integer> read(@Nullable String text) {
    SortedMap<String, Integer> stopped = new TreeMap<>();
    if (text == null) {
      return stopped;
    }
    try {
      JSON.readTree(text)
          .properties()
          .forEach(each -> stopped.put(each.getKey(), Math.max(1, each.getValue().asInt(1))));
      return stopped;
    } catch (JacksonException e) {
      return new TreeMap<>();
    }
  }

  /// The value for a merge patch, where null removes the annotation.
  static @Nullable String write(SortedMap<String, Integer> stopped) {
    return stopped.isEmpty() ? null : JSON.writeValueAsString(stopped);
  }
}
