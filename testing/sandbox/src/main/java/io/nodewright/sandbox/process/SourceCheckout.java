package io.nodewright.sandbox.process;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/// Locates the source checkout, which holds the chart and the samples.
public final class SourceCheckout {
  private SourceCheckout() {}

  /// Returns the `project.root` system property, or else the checkout that contains this class.
  public static Path root() {
    String configured = System.getProperty("project.root");
    if (configured != null) {
      return Path.of(configured).toAbsolutePath().normalize();
    }
    for (Path path = locationOf(SourceCheckout.class); path != null; path = path.getParent()) {
      if (Files.exists(path.resolve("chart/Chart.yaml"))) {
        return path;
      }
    }
    throw new IllegalStateException(
        "cannot find the NodeWright checkout; pass -Dproject.root=DIR to java");
  }

  /// Returns the jar or directory that `type` was loaded from.
  public static Path locationOf(Class<?> type) {
    return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
  }
}
