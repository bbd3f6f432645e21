package io.nodewright.packages;

import io.nodewright.agent.config.ConfigReader;
import io.nodewright.agent.config.PackageConfig;
import io.nodewright.agent.json.JsonReader;
import io.nodewright.agent.report.AgentFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;

/// A package directory with a valid config.json.
public record PackageFolder(Path folder, PackageConfig config) {

  public PackageContents contents() {
    return new PackageContents(folder);
  }

  public static Path directoryOf(Path path) {
    return Files.isDirectory(path)
        ? path
        : Objects.requireNonNullElse(path.getParent(), Path.of("."));
  }

  /// A package with this config whose files are in the directory `other`.
  public PackageFolder withFolder(Path other) {
    return new PackageFolder(other, config);
  }

  public String version() {
    return config.version();
  }

  /// Reads and validates a package.
  ///
  /// @param path the package directory or its config.json
  /// @throws IOException if config.json is missing or invalid
  public static PackageFolder read(Path path) throws IOException {
    Path config = Files.isDirectory(path) ? path.resolve("config.json") : path;
    Path folder = directoryOf(path);
    try (InputStream in = Files.newInputStream(config)) {
      return new PackageFolder(
          folder,
          ConfigReader.read(
                  in.readNBytes(JsonReader.MAX_BYTES + 1),
                  step ->
                      Files.exists(
                          folder.resolve("skyhook_dir").resolve(step), LinkOption.NOFOLLOW_LINKS))
              .config());
    } catch (NoSuchFileException e) {
      throw new IOException(
          config + ": not found; to create a package, run: kubectl nodewright package init NAME",
          e);
    } catch (AgentFailure e) {
      throw new IOException(
          "%s: %s; for details, run: kubectl nodewright package validate %s"
              .formatted(path, e.getMessage(), path),
          e);
    }
  }
}
