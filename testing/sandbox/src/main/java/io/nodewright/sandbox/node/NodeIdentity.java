package io.nodewright.sandbox.node;

import java.util.Map;
import java.util.TreeMap;

/// The identity of a sandbox node.
///
/// @param number its index in the sandbox, from 0, which determines its IP address
/// @param labels in addition to the standard `kubernetes.io` labels
/// @param runtime the reported container runtime version, such as `sandbox://1`
public record NodeIdentity(
    String name, int number, Map<String, String> labels, String bootId, String runtime) {
  private static final int PER_BLOCK = 250;

  public NodeIdentity {
    labels = new TreeMap<>(labels);
  }

  /// An address in 198.18.0.0/15, which is reserved for network benchmarks.
  public String address() {
    return "198.18.%d.%d".formatted(number / PER_BLOCK, number % PER_BLOCK + 1);
  }

  public NodeIdentity rebooted(String newBootId) {
    return new NodeIdentity(name, number, labels, newBootId, runtime);
  }
}
