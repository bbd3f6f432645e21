package io.nodewright.oci.registry;

import io.nodewright.oci.network.ConfigDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Finds the credentials that `docker login`, `podman login` or `skopeo login` stored.
public record RegistryLogins(Map<String, String> environment, Consumer<String> warnings) {

  /// The first login for image `name`, in `REGISTRY_AUTH_FILE`, Docker's file, or Podman's. A
  /// malformed file or a failed credential helper only draws a warning, because the registry may
  /// need no login.
  public Credentials find(Registry registry, String name) throws IOException {
    List<IOException> failures = new ArrayList<>();
    for (Path file : files()) {
      try {
        Credentials found =
            new DockerConfig(file, environment)
                .credentials(registry.host(), registry.repository(name));
        if (found.known()) {
          return found;
        }
      } catch (IOException e) {
        failures.add(e); // the remains of an uninstalled Docker must not hide Podman's login
      }
    }
    failures.forEach(e -> warnings.accept("continuing without a login: " + e.getMessage()));
    return Credentials.NONE;
  }

  private List<Path> files() throws IOException {
    ConfigDirectories user = new ConfigDirectories(environment);
    List<Path> files = new ArrayList<>();
    user.variable("REGISTRY_AUTH_FILE").ifPresent(files::add);
    files.add(user.docker().resolve("config.json"));
    Optional<Path> runtime = user.variable("XDG_RUNTIME_DIR");
    Path process = Path.of("/proc/self");
    if (runtime.isPresent()) {
      files.add(runtime.get().resolve("containers/auth.json"));
    } else if (Files.exists(process)) {
      files.add(Path.of("/run/containers/" + Files.getAttribute(process, "unix:uid"), "auth.json"));
    }
    files.add(user.containers().resolve("auth.json"));
    return files;
  }
}
