package io.nodewright.images;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;

/// Skips tests that download Debian packages on a machine that cannot.
final class AptAssumptions {
  private AptAssumptions() {}

  static void assumeApt() {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/apt-get")), "needs apt: Debian or Ubuntu");
  }

  /// Packages for another architecture come from Debian's archive, whatever the host's sources are.
  static void assumeDebianKeyring() {
    assumeApt();
    assumeTrue(
        Files.exists(Path.of("/usr/share/keyrings/debian-archive-keyring.gpg")),
        "needs the package debian-archive-keyring");
  }
}
