package io.nodewright.e2e.machine;

import io.nodewright.sandbox.process.HostPrograms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Checks whether this machine can run the test nodes.
public final class Prerequisites {
  private static final List<String> PROGRAMS =
      List.of(
          "apt-get",
          "dpkg-deb",
          "bash",
          "ip",
          "mount",
          "nsenter",
          "setpriv",
          "tar",
          "umount",
          "unshare");

  private Prerequisites() {}

  /// Describes each missing prerequisite; empty if all are met.
  public static List<String> missing() {
    List<String> missing = new ArrayList<>();
    if (!System.getProperty("user.name").equals("root")) {
      missing.add("root, to create mounts and network devices: run it with sudo");
    }
    if (!Files.isWritable(Path.of("/sys/fs/cgroup/memory"))
        && !Files.isWritable(Path.of("/sys/fs/cgroup/cgroup.subtree_control"))) {
      missing.add("write access to cgroup v1 or v2 at /sys/fs/cgroup");
    }
    for (String program : PROGRAMS) {
      Optional<String> found = HostPrograms.find(program);
      if (found.isEmpty()) {
        missing.add("the program " + program);
      }
    }
    return missing;
  }
}
