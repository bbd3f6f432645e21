package io.nodewright.agent.interrupt;

import io.nodewright.agent.host.HostRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/// An executable on the host.
///
/// @param hostPath the path found on `PATH`, with symlinks unresolved because programs such as
///   `reboot` act on the name they were called by
/// @param file the container path that it resolves to
record HostExecutable(String hostPath, Path file) {

  /// Searches the host's `PATH` directories for a program.
  ///
  /// @param searchPath the value of `PATH`; relative and empty entries are ignored
  static Optional<HostExecutable> find(HostRoot root, String name, String searchPath) {
    for (String directory : searchPath.split(":", -1)) {
      String hostPath = directory + "/" + name;
      Optional<Path> file = directory.startsWith("/") ? program(root, hostPath) : Optional.empty();
      if (file.isPresent()) {
        return Optional.of(new HostExecutable(hostPath, file.get()));
      }
    }
    return Optional.empty();
  }

  private static Optional<Path> program(HostRoot root, String hostPath) {
    try {
      Path file = root.resolve(hostPath);
      boolean runs =
          Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && Files.isExecutable(file);
      return runs ? Optional.of(file) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty(); // for example, a symlink loop
    }
  }
}
