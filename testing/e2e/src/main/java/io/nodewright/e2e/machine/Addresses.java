package io.nodewright.e2e.machine;

/// The test cluster's IP address plan. This machine is `PREFIX.0.1` on the bridge. Node `n` is
/// `PREFIX.0.(10+n)`, its pods use `PREFIX.n.0/24`, and Services use `PREFIX.255.0/24`.
public final class Addresses {
  /// The first two octets of every address. This range is never routed off this machine.
  public static final String PREFIX = "10.233";

  /// This machine's address, as seen from nodes and pods.
  public static final String HOST = PREFIX + ".0.1";

  /// The CIDR range of all nodes, pods and Services.
  public static final String ALL = PREFIX + ".0.0/16";

  /// The Service CIDR.
  public static final String SERVICES = PREFIX + ".255.0/24";

  private Addresses() {}

  /// The IP address of a node. Nodes are numbered from 1.
  public static String node(int number) {
    return PREFIX + ".0." + (10 + number);
  }

  public static String pods(int number) {
    return PREFIX + "." + number + ".0/24";
  }
}
