package io.nodewright.images.debian;

import io.nodewright.images.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Runs `apt-get`.
///
/// @param options passed to every command; they select the package sources and architecture
public record Apt(List<String> options) {
  /// Uses this machine's own apt configuration.
  public static final Apt SYSTEM = new Apt(List.of());

  public Apt {
    options = List.copyOf(options);
  }

  /// Updates the package lists. Stores them in `lists` if the system's directory is not writable.
  Apt updated(Path lists) throws IOException {
    Apt apt = this;
    if (equals(SYSTEM) && !Files.isWritable(Path.of("/var/lib/apt/lists"))) {
      Files.createDirectories(lists.resolve("partial"));
      apt =
          new Apt(
              List.of(
                  "-oDir::State::lists=" + lists,
                  "-oDir::Cache::pkgcache=",
                  "-oDir::Cache::srcpkgcache="));
    }
    apt.run(List.of("update"));
    return apt;
  }

  /// Runs one command and returns its output.
  ///
  /// @throws IOException if apt is missing or fails
  String run(List<String> command) throws IOException {
    return runIn(Path.of("/"), command);
  }

  /// Like [#run], with `folder` as the working directory.
  String runIn(Path folder, List<String> command) throws IOException {
    List<String> words = new ArrayList<>(List.of("env", "--chdir=" + folder, "apt-get", "--quiet"));
    words.addAll(options);
    words.addAll(command);
    return new ChildProcess(words).run();
  }
}
