package io.nodewright.sandbox.process;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Locates the system programs that the sandbox runs, such as `unshare`.
public final class HostPrograms {
  private static final List<String> FOLDERS =
      List.of("/usr/bin", "/usr/sbin", "/bin", "/sbin", "/usr/local/bin", "/usr/local/sbin");

  private static final Map<String, String> PACKAGE_OF =
      Map.of("bash", "bash", "env", "coreutils", "rm", "coreutils");

  private HostPrograms() {}

  /// Returns the absolute path of the program.
  ///
  /// @throws IllegalStateException if it is not installed; the message names the package to install
  public static String path(String name) {
    return find(name)
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "%s not found; install the %s package"
                        .formatted(name, PACKAGE_OF.getOrDefault(name, "util-linux"))));
  }

  /// The absolute path of the program, if it is installed.
  public static Optional<String> find(String name) {
    return Stream.concat(FOLDERS.stream(), Stream.of("/usr/local/go/bin"))
        .map(folder -> Path.of(folder, name))
        .filter(Files::isExecutable)
        .findFirst()
        .map(Path::toString);
  }

  /// The command prefix that makes the kernel kill a process when its parent exits.
  static List<String> setpriv() {
    return List.of(path("setpriv"), "--pdeathsig", "KILL", "--");
  }
}
