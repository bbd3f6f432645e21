package io.nodewright.sandbox.machine;

import java.nio.file.Files;
import java.nio.file.Path;

/// The layout of a node's directory on the local machine.
///
/// @param path contains the node's root in `host`, and its changes to `/usr` in `usr/upper`
public record NodeFolder(Path path) {

  /// The node's root directory, without the mounts that exist while it runs.
  public Path host() {
    return path.resolve("host");
  }

  /// Maps an absolute path on the node to a local file. A file in `/usr` that the node has not
  /// changed maps to the local `/usr`. Works while the node is down.
  public Path file(String name) {
    Path relative = Path.of("/").relativize(Path.of(name).normalize());
    if (!relative.startsWith("usr")) {
      return host().resolve(relative.toString());
    }
    Path changed = path.resolve("usr/upper").resolve(Path.of("usr").relativize(relative));
    return Files.exists(changed) ? changed : Path.of(name);
  }

  /// A pod's directory, as a path on the local machine.
  public Path pod(String uid) {
    return host().resolve(podInNode(uid).substring(1));
  }

  public static String podInNode(String uid) {
    return "/var/lib/kubelet/pods/" + uid;
  }

  /// The log of `systemctl` calls, one per line. Created by the first call.
  public Path systemctlLog() {
    return host().resolve("var/log/systemctl.log");
  }

  /// The log of `service` calls, one per line. Created by the first call.
  public Path serviceLog() {
    return host().resolve("var/log/service.log");
  }

  /// While this file exists, reboot commands succeed without rebooting the node.
  Path ignoresReboots() {
    return host().resolve("var/lib/sandbox/ignores-reboots");
  }

  /// The directory for the node's boot and container scripts.
  Path scripts() {
    return path.resolve("scripts");
  }

  Path bootId() {
    return path.resolve("boot-id");
  }
}
