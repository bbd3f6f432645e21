package io.nodewright.images;

import io.nodewright.oci.image.Architecture;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// A kind of computer that an image is for, always with Linux.
///
/// @param architecture as Go, images and Debian name it
record Platform(String architecture) {
  /// Those that images can be built for on either of them.
  static final List<Platform> ALL = List.of(new Platform("amd64"), new Platform("arm64"));

  private static final String SYSTEM = "linux/";

  /// That of this computer.
  static Platform here() {
    return new Platform(Architecture.here());
  }

  /// Reads `linux/amd64`, `linux/arm64` and `all`.
  ///
  /// @param words as they were given; none stands for this computer
  /// @return each once
  /// @throws IllegalArgumentException for anything else
  static List<Platform> parse(List<String> words) {
    List<Platform> named = new ArrayList<>();
    for (String word : words) {
      if (word.equals("all")) {
        named.addAll(ALL);
      } else {
        named.add(one(word));
      }
    }
    return named.isEmpty() ? List.of(here()) : named.stream().distinct().toList();
  }

  private static Platform one(String word) {
    for (Platform each : List.of(ALL.getFirst(), ALL.getLast(), here())) {
      if (word.equals(each.toString())) {
        return each;
      }
    }
    String known = ALL.stream().map(Platform::toString).collect(Collectors.joining(", "));
    throw new IllegalArgumentException(
        "--platform: unsupported platform \"%s\"; use one of %s, or all".formatted(word, known));
  }

  /// Whether programs for it run on this computer.
  boolean isHere() {
    return equals(here());
  }

  /// As `linux/arm64`.
  @Override
  public String toString() {
    return SYSTEM + architecture;
  }
}
