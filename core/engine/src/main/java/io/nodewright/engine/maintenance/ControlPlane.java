package io.nodewright.engine.maintenance;

import java.util.List;
import java.util.Map;

/// Recognizes the nodes that run the API server or etcd, where losing two can cost the quorum.
public final class ControlPlane {
  /// The role labels of such nodes. Distributions set different values, so only the key counts.
  public static final List<String> LABELS =
      List.of(
          "node-role.kubernetes.io/control-plane",
          "node-role.kubernetes.io/master",
          "node-role.kubernetes.io/etcd");

  private ControlPlane() {}

  /// Whether a node with these labels has one of [#LABELS].
  public static boolean isMember(Map<String, String> labels) {
    return LABELS.stream().anyMatch(labels::containsKey);
  }
}
