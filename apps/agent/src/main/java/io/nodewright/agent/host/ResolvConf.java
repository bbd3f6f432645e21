package io.nodewright.agent.host;

import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.FailurePhase;
import io.nodewright.agent.report.IoErrorMessages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/// Implements `COPY_RESOLV`: replaces the host's `resolv.conf` with the container's, for packages
/// that download files.
public final class ResolvConf {

  private ResolvConf() {}

  /// Copies the content and permission bits. A symlink on the host is resolved inside the host
  /// root.
  ///
  /// @param source the container's `/etc/resolv.conf`
  public static void copy(Path source, HostRoot root, TempFiles tempFiles) throws AgentFailure {
    try {
      Path target = root.resolve("/etc/resolv.conf");
      if (Files.isDirectory(target, LinkOption.NOFOLLOW_LINKS)) {
        throw new IOException("\"" + root.hostPath(target) + "\" is not a regular file");
      }
      String parent = root.hostPath(target) + "/..";
      root.createDirectories(parent);
      tempFiles.sweep(target.resolveSibling("."));
      HostFiles.replace(source, target, tempFiles);
    } catch (IOException e) {
      throw FailurePhase.RESOLV_CONF.failure("cannot be copied: " + IoErrorMessages.of(e));
    }
  }
}
