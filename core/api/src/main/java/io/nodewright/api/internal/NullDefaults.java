package io.nodewright.api.internal;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Replaces the null fields of Kubernetes objects with defaults, so callers need no null checks.
public class NullDefaults {

  protected NullDefaults() {}

  public static String text(@Nullable String stored) {
    return Objects.requireNonNullElse(stored, "");
  }

  public static <T> List<T> list(@Nullable List<T> stored) {
    return stored == null ? List.of() : stored;
  }

  public static <V> Map<String, V> map(@Nullable Map<String, V> stored) {
    return stored == null ? Map.of() : stored;
  }

  public static boolean flag(@Nullable Boolean stored, boolean fallback) {
    return stored == null ? fallback : stored;
  }

  public static int number(@Nullable Integer stored, int fallback) {
    return stored == null ? fallback : stored;
  }
}
