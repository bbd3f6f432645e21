package io.nodewright.operator;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.spi.InetAddressResolver.LookupPolicy;
import java.util.List;

/// Orders a name's addresses. The JDK's HTTP client tries only the first, and Java puts IPv4 first,
/// which a pod of an IPv6-only cluster cannot reach.
final class AddressOrder {
  private AddressOrder() {}

  /// The system's order, which puts unreachable addresses last, if the pod has no IPv4 address of
  /// its own. Otherwise IPv4 stays first, because many servers listen only there.
  static LookupPolicy of(String host, LookupPolicy usual, List<InetAddress> ownAddresses) {
    boolean hasIpv4 =
        ownAddresses.stream()
            .anyMatch(
                each ->
                    each instanceof Inet4Address
                        && !each.isLoopbackAddress()
                        && !each.isLinkLocalAddress());
    return hasIpv4 || host.equalsIgnoreCase("localhost")
        ? usual
        : LookupPolicy.of(usual.characteristics() & ~LookupPolicy.IPV4_FIRST);
  }

  static List<InetAddress> ownAddresses() {
    try {
      return NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses).toList();
    } catch (SocketException _) {
      return List.of(); // no interface has an address
    }
  }
}
