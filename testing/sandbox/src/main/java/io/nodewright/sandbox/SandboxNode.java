package io.nodewright.sandbox;

import io.nodewright.sandbox.machine.Host;
import io.nodewright.sandbox.machine.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// A sandbox node that runs pods as local processes, in its own root directory.
public final class SandboxNode {
  private final String name;
  private final Host host;

  SandboxNode(String name, Host host) {
    this.name = name;
    this.host = host;
  }

  public String name() {
    return name;
  }

  /// The node's root directory on the local machine. `/usr` is an overlay mount and appears empty
  /// here; use [#file] for files in it.
  public Path root() {
    return host.folder().host();
  }

  /// Maps an absolute path on the node to a local file, which need not exist.
  public Path file(String path) {
    return host.folder().file(path);
  }

  /// The root directory as the node's processes see it, including mounts; empty while the node is
  /// down.
  public Optional<Path> liveRoot() {
    return host.machine().map(Machine::root);
  }

  /// Simulates a power cycle: kills the node's processes and boots it with a new boot ID.
  public void reset() {
    host.reset();
  }

  /// Makes reboot commands succeed without rebooting the node.
  public void ignoreReboots() throws IOException {
    host.ignoreReboots(true);
  }

  public void heedReboots() throws IOException {
    host.ignoreReboots(false);
  }

  /// Keeps the node down after its next reboot, until [#comeBack] is called.
  public void stayDown() {
    host.stayDown();
  }

  /// Undoes [#stayDown], and boots the node if it is down.
  public void comeBack() {
    host.comeBack();
  }

  /// The arguments of each `systemctl` call on the node, in order, such as `restart cron`.
  public List<String> systemctlCalls() throws IOException {
    return lines(host.folder().systemctlLog());
  }

  /// The arguments of each `service` call on the node, in order, such as `procps force-reload`.
  public List<String> serviceCalls() throws IOException {
    return lines(host.folder().serviceLog());
  }

  private static List<String> lines(Path log) throws IOException {
    return Files.exists(log) ? Files.readAllLines(log) : List.of();
  }

  Host host() {
    return host;
  }
}
