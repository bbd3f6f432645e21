package io.nodewright.sandbox.controlplane;

import java.util.ArrayList;
import java.util.List;

/// The network settings of a control plane, which determine where it can be reached from.
///
/// @param address the IP address at which real nodes reach the API server; empty to listen only on
///   loopback
/// @param services the Service CIDR
public record ClusterNetwork(String address, String services) {
  /// Loopback only.
  public static final ClusterNetwork HERE = new ClusterNetwork("", "198.19.255.0/24");

  /// Whether the cluster has real nodes, which connect over the network.
  public boolean nodes() {
    return !address.isEmpty();
  }

  /// The subject alternative names of the API server's certificate.
  List<String> names() {
    List<String> names =
        new ArrayList<>(List.of("IP:127.0.0.1", "DNS:localhost", "DNS:kubernetes.default.svc"));
    if (nodes()) {
      names.add("IP:" + address);
      // The "kubernetes" Service has the first address in the Service CIDR.
      names.add("IP:" + services.replaceAll("\\.0/.*$", ".1"));
      names.add("DNS:kubernetes.default");
    }
    return names;
  }
}
