package io.nodewright.images;

import io.nodewright.oci.image.Architecture;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// The Linux platform that an image is built for.
///
/// @param architecture the OCI and Debian name, such as `amd64`
record Platform(String architecture) {
  /// The supported platforms. Each can be cross-built from the other.
  static final List<Platform> ALL = List.of(new Platform("amd64"), new Platform("arm64"));

  private static final String SYSTEM = "linux/";

  static Platform current() {
    return new Platform(Architecture.current());
  }

  /// Parses `linux/amd64`, `linux/arm64` and `all`, dropping duplicates. An empty list means this
  /// machine's platform.
  ///
  /// @throws IllegalArgumentException for any other value
  static List<Platform> parse(List<String> words) {
    List<Platform> named = new ArrayList<>();
    for (String word : words) {
      if (word.equals("all")) {
        named.addAll(ALL);
      } else {
        named.add(one(word));
      }
    }
    return named.isEmpty() ? List.of(current()) : named.stream().distinct().toList();
  }

  private static Platform one(String word) {
    for (Platform each : List.of(ALL.getFirst(), ALL.getLast(), current())) {
      if (word.equals(each.toString())) {
        return each;
      }
    }
    String known = ALL.stream().map(Platform::toString).collect(Collectors.joining(", "));
    throw new IllegalArgumentException(
        "--platform: unsupported platform \"%s\"; use one of %s, or all".formatted(word, known));
  }

  boolean isCurrent() {
    return equals(current());
  }

  /// For example, `linux/arm64`.
  @Override
  public String toString() {
    return SYSTEM + architecture;
  }
}
