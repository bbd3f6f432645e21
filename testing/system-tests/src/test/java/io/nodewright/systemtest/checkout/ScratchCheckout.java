package io.nodewright.systemtest.checkout;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.sandbox.process.Commands;
import io.nodewright.sandbox.process.HostPrograms;
import io.nodewright.sandbox.process.SourceCheckout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// A copy of the checkout's scripts, with a home directory and a `PATH` of its own. The paths have
/// accents and spaces, and the `PATH` has no JDK, Maven, Python, Go or conda client.
final class ScratchCheckout {
  private static final String PROGRAMS =
      "awk bash cat chmod cut df dirname find flock getconf grep head locale mkdir mv readlink rm sed"
          + " setpriv sleep sort tail tee touch uname xargs";

  final Path root;
  final Path home;
  private final Path bin;

  ScratchCheckout(Path directory) throws IOException {
    root = Files.createDirectories(directory.resolve("Télé chargés"));
    home = Files.createDirectories(directory.resolve("chez Zoë"));
    bin = Files.createDirectories(directory.resolve("bin"));
    for (String name : List.of("nodewright", "pom.xml", "tools")) {
      Commands.run(
          new ProcessBuilder(
              "cp", "-RL", SourceCheckout.root().resolve(name).toString(), root.toString()));
    }
    for (String name : PROGRAMS.split(" ", -1)) {
      program(name, "exec " + HostPrograms.path(name) + " \"$@\"");
    }
  }

  /// Puts a shell script on the `PATH`, or at `name` if that is absolute.
  void program(String name, String body) throws IOException {
    Path file = bin.resolve(name);
    Files.createDirectories(file.getParent());
    assertTrue(Files.writeString(file, "#!/bin/sh\n" + body + "\n").toFile().setExecutable(true));
  }

  void remove(String program) throws IOException {
    Files.delete(bin.resolve(program));
  }

  /// Runs a shell command in the checkout, and returns its output followed by `exit STATUS`.
  String run(String command) throws IOException {
    ProcessBuilder shell =
        new ProcessBuilder("bash", "-c", command + "\necho exit $?").directory(root.toFile());
    shell
        .environment()
        .keySet()
        .removeIf(name -> name.matches("CI|XDG_.*|(MAMBA|CONDA)_.*|WHOLE_OUTPUT"));
    shell.environment().putAll(Map.of("PATH", bin.toString(), "HOME", home.toString()));
    return Commands.run(shell);
  }
}
