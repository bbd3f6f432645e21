package io.nodewright.images.debian;

import io.nodewright.images.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// `apt-get`, asking one Debian.
///
/// @param options said with each command; they tell which Debian it is
public record Apt(List<String> options) {
  /// As this computer has it.
  public static final Apt HERE = new Apt(List.of());

  public Apt {
    options = List.copyOf(options);
  }

  /// Updates the package lists. A user who cannot write the system's lists gets them in `lists`.
  Apt updated(Path lists) throws IOException {
    Apt apt = this;
    if (equals(HERE) && !Files.isWritable(Path.of("/var/lib/apt/lists"))) {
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

  /// Runs one command and returns what it says.
  ///
  /// @throws IOException when there is no apt, or it fails; the text has its last words
  String run(List<String> command) throws IOException {
    return runIn(Path.of("/"), command);
  }

  /// As [#run], for a command that leaves files in `folder`.
  String runIn(Path folder, List<String> command) throws IOException {
    List<String> words = new ArrayList<>(List.of("env", "--chdir=" + folder, "apt-get", "--quiet"));
    words.addAll(options);
    words.addAll(command);
    return new ChildProcess(words).run();
  }
}
