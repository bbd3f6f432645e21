package io.nodewright.oci.registry;

import io.nodewright.oci.network.ConfigDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the credentials that `docker login`, `podman login` or `skopeo login` stored.
public record RegistryLogins(Map<String, String> environment) {

  /// The first login for image `name`, in Docker's file and then in Podman's.
  ///
  /// @throws IOException if there is none, and a file was malformed or a credential helper failed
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
    if (!failures.isEmpty()) {
      throw failures.getFirst();
    }
    return Credentials.NONE;
  }

  private List<Path> files() throws IOException {
    ConfigDirectories user = new ConfigDirectories(environment);
    List<Path> files = new ArrayList<>(List.of(user.docker().resolve("config.json")));
    user.variable("REGISTRY_AUTH_FILE").ifPresent(files::add);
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
