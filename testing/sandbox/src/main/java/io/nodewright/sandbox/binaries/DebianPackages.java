package io.nodewright.sandbox.binaries;

import io.nodewright.sandbox.process.Commands;
import io.nodewright.sandbox.process.HostPrograms;
import io.nodewright.sandbox.process.SourceCheckout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// Unpacks Debian's builds of test tools, which take minutes to build from source.
public final class DebianPackages {

  private DebianPackages() {}

  public static boolean available() {
    return HostPrograms.find("apt-get").isPresent();
  }

  /// Returns the program from the package of the same name, or else from one of `otherPackages`.
  public static Path program(String name, String... otherPackages) throws IOException {
    ProcessBuilder unpack =
        new ProcessBuilder(SourceCheckout.root().resolve("tools/debian-package").toString(), name);
    unpack.command().addAll(List.of(otherPackages));
    return Path.of(Commands.run(unpack).lines().toList().getLast(), "usr/bin", name);
  }
}
