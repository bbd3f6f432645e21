package io.nodewright.e2e.machine;

import io.nodewright.images.process.ChildProcess;
import java.io.IOException;
import java.util.List;

/// The Linux bridge that connects the nodes to this machine. An `unreachable` route covers the rest
/// of the cluster's range, so that no pod traffic leaves this machine.
public final class Bridge implements AutoCloseable {
  /// The bridge's name, which also prefixes the names of veth devices and cgroups.
  public static final String NAME = "nwe2e";

  private Bridge() {}

  /// Creates the bridge, replacing any that an earlier run left.
  public static Bridge up() throws IOException {
    Bridge bridge = new Bridge();
    bridge.close();
    ip("route", "add", "unreachable", Addresses.ALL);
    ip("link", "add", NAME, "type", "bridge");
    ip("address", "add", Addresses.HOST + "/24", "dev", NAME);
    ip("link", "set", NAME, "up");
    return bridge;
  }

  @Override
  public void close() {
    quietly("link", "delete", NAME);
    quietly("route", "delete", "unreachable", Addresses.ALL);
  }

  private static void ip(String... words) throws IOException {
    new ChildProcess(List.of(("ip " + String.join(" ", words)).split(" ", -1))).run();
  }

  private static void quietly(String... words) {
    try {
      ip(words);
    } catch (IOException _) {
      // It did not exist.
    }
  }
}
