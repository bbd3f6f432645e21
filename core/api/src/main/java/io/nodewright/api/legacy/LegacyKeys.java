package io.nodewright.api.legacy;

import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.NullNode;

/// Translates label, annotation and condition keys to the Skyhook prefix.
public final class LegacyKeys {

  /// The annotations that carry over from a Skyhook to its NodeWright, by their current names.
  public static final List<String> FLOW_CONTROL = List.of(Keys.PAUSE, Keys.DISABLE);

  private LegacyKeys() {}

  /// The legacy spelling of a key from [Keys].
  public static String of(String key) {
    return Keys.LEGACY_PREFIX + key.substring(Keys.PREFIX.length());
  }

  static String current(String legacyKey) {
    return Keys.PREFIX + legacyKey.substring(Keys.LEGACY_PREFIX.length());
  }

  /// Finds the `keys` that `stored` has only under the legacy prefix, and maps each to its value.
  static <V> Map<String, V> copies(@Nullable Map<String, V> stored, List<String> keys) {
    Map<String, V> present = NullDefaults.map(stored);
    Map<String, V> copies = new TreeMap<>();
    for (String key : keys) {
      V value = present.get(of(key));
      if (value != null && !present.containsKey(key)) {
        copies.put(key, value);
      }
    }
    return copies;
  }

  /// Patch entries that delete the stored legacy spellings of `keys`.
  static Map<String, NullNode> removals(@Nullable Map<String, String> stored, List<String> keys) {
    return keys.stream()
        .map(LegacyKeys::of)
        .filter(NullDefaults.map(stored)::containsKey)
        .collect(Collectors.toMap(key -> key, _ -> NullNode.getInstance()));
  }
}
