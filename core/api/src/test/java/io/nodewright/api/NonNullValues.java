package io.nodewright.api;

import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Null checks for values that a test expects to be present.
public final class NonNullValues {

  private NonNullValues() {}

  public static <K, V> V in(Map<K, V> map, K key) {
    return Objects.requireNonNull(map.get(key), () -> key + " is missing in " + map);
  }

  public static <V> V of(@Nullable V value) {
    return Objects.requireNonNull(value);
  }
}
