package io.nodewright.images;

import java.nio.file.Path;

final class ProjectFolder {
  private ProjectFolder() {}

  /// The system property `project.root`, which `./nodewright` sets.
  static Path path() {
    return Path.of(System.getProperty("project.root", ".")).toAbsolutePath().normalize();
  }

  /// The default output directory for images.
  static Path images() {
    return path().resolve("target/images");
  }
}
