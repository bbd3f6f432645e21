package io.nodewright.agent;

import java.nio.file.Path;

/// Paths in the agent's container. They are fixed in production; tests substitute their own.
///
/// @param hostMount where the host's `/` is mounted, unless the command line overrides it
/// @param resolvConf copied to the host when `COPY_RESOLV` is true
/// @param nodeFiles extra files to add when the agent populates the package directory
/// @param terminationLog receives the cause of a failure
public record ContainerPaths(
    String hostMount, Path resolvConf, Path nodeFiles, Path terminationLog) {

  public static ContainerPaths production() {
    return new ContainerPaths(
        "/root",
        Path.of("/etc/resolv.conf"),
        Path.of("/etc/nvidia-bootstrap/node-files"),
        Path.of("/dev/termination-log"));
  }
}
