package io.nodewright.images;

import java.nio.file.Path;

/// The options of an image build.
///
/// @param project the project directory, with its jars already built
/// @param output where images are written
/// @param cacheDirectory a directory for downloads and AOT caches, reused between builds
/// @param prefix the image name prefix: a path, optionally preceded by a registry
/// @param version the value of the version label
/// @param revision the git commit; empty if unknown
/// @param aotCache whether images for this machine's architecture get an AOT cache
public record BuildSettings(
    Path project,
    Path output,
    Path cacheDirectory,
    String prefix,
    String tag,
    String version,
    String revision,
    boolean aotCache) {

  /// The full image reference, such as `nodewright/agent:0.21.0`.
  public String imageName(String name) {
    return "%s/%s:%s".formatted(prefix, name, tag);
  }
}
