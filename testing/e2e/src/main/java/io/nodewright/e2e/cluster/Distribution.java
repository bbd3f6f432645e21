package io.nodewright.e2e.cluster;

import io.nodewright.images.process.ChildProcess;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The output of `./nodewright dist` or `release`, installed outside the checkout as a user would
/// install it.
///
/// @param chart Helm's arguments for the chart
/// @param plugin the plugin, unpacked from its archive
public record Distribution(List<String> chart, KubectlPlugin plugin) {
  /// Whether the chart comes from the registry, in which case it already names the right images.
  public boolean published() {
    return chart.getFirst().startsWith("oci://");
  }

  /// Copies the chart and unpacks the plugin from `dist` into `target`.
  public static Distribution install(Path dist, Path target) throws IOException {
    Files.createDirectories(target);
    Path chart = Files.copy(find(dist, "*.tgz"), target.resolve("chart.tgz"));
    // If the JDK could not link a runtime, only the platform-independent `any` archive was built.
    Path archive = find(dist, "kubectl-nodewright-linux-*.tar.gz", "kubectl-nodewright-any.tar.gz");
    new ChildProcess(
            List.of(
                "tar", "-xf", archive.toString(), "-C", target.toString(), "--strip-components=1"))
        .run();
    return new Distribution(
        List.of(chart.toString()), new KubectlPlugin(target.resolve("bin/kubectl-nodewright")));
  }

  private static Path find(Path directory, String... globs) throws IOException {
    for (String glob : globs) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, glob)) {
        var matches = files.iterator();
        if (matches.hasNext()) {
          return matches.next();
        }
      }
    }
    throw new IOException("%s has no %s; run ./nodewright dist".formatted(directory, globs[0]));
  }
}
