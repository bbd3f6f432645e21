package io.nodewright.sandbox.image;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A container image in the sandbox's store.
///
/// @param id the `imageID` reported in container statuses
/// @param layers directories relative to the store, top layer first
/// @param ground the directories of the local machine that serve as the base image
public record Image(String id, List<String> layers, Ground ground, Config config) {
  public Image {
    layers = List.copyOf(layers);
  }

  /// The directories of the local machine that are mounted in place of a base image.
  public enum Ground {
    /// None; the layers are self-contained.
    NOTHING,
    /// The local `/usr`, read-only.
    USR,
    /// The local `/usr`, and the sandbox's JDK at `/opt/java`.
    USR_AND_JDK
  }

  /// The image's defaults, which a pod can override.
  ///
  /// @param command default arguments, like `CMD` in a Dockerfile
  public record Config(
      List<String> entrypoint,
      List<String> command,
      Map<String, String> environment,
      String folder) {
    private static final String PATH =
        "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    public Config {
      entrypoint = List.copyOf(entrypoint);
      command = List.copyOf(command);
      Map<String, String> all = new TreeMap<>(Map.of("PATH", PATH));
      all.putAll(environment);
      environment = all;
      folder = folder.isEmpty() ? "/" : folder;
    }

    /// A configuration without an entry point.
    public static Config empty() {
      return new Config(List.of(), List.of(), Map.of(), "/");
    }

    /// A configuration with only an entry point.
    public static Config running(List<String> entrypoint) {
      return new Config(entrypoint, List.of(), Map.of(), "/");
    }
  }
}
