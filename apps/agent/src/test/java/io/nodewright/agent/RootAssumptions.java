package io.nodewright.agent;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nodewright.isolation.IsolationProbe;
import java.nio.file.Path;

final class RootAssumptions {
  private static final boolean PRIVILEGED =
      IsolationProbe.withoutUserNamespace(Path.of(System.getProperty("java.io.tmpdir"))).isEmpty();

  private RootAssumptions() {}

  /// Skips the test unless it may chroot, mount and create namespaces, as the agent's pod may.
  static void assumePrivileged() {
    assumeTrue(PRIVILEGED, "needs root, with permission to create namespaces and mounts");
  }
}
