package io.nodewright.oci.network;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// Where Docker and Podman keep the user's settings.
public record ConfigDirectories(Map<String, String> environment) {

  public Path docker() {
    return variable("DOCKER_CONFIG").orElseGet(() -> home().resolve(".docker"));
  }

  /// The directory that Podman, Buildah and skopeo share.
  public Path containers() {
    return variable("XDG_CONFIG_HOME")
        .orElseGet(() -> home().resolve(".config"))
        .resolve("containers");
  }

  /// The path in an environment variable; empty if the variable is unset or empty.
  public Optional<Path> variable(String name) {
    return Optional.ofNullable(environment.get(name))
        .filter(value -> !value.isEmpty())
        .map(Path::of);
  }

  /// Java's `user.home` ignores `HOME`, which CI jobs often change.
  private Path home() {
    return variable("HOME").orElseGet(() -> Path.of(System.getProperty("user.home")));
  }
}
