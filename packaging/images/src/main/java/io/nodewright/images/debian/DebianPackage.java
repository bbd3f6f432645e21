package io.nodewright.images.debian;

import java.nio.file.Path;

/// A downloaded Debian package.
///
/// @param version including the epoch
/// @param architecture Debian's name for it; `all` if the package is architecture-independent
public record DebianPackage(String name, String version, String architecture, Path file) {
  /// The file name that apt uses, in which the epoch's colon is encoded as `%3a`.
  static String fileName(String name, String version, String architecture) {
    return "%s_%s_%s.deb".formatted(name, version.replace(":", "%3a"), architecture);
  }
}
