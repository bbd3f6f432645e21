package io.nodewright.e2e.kubeadm;

import io.nodewright.e2e.machine.RealNode;
import io.nodewright.e2e.scenario.CheckFailedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// What an upgrade would change on a node: its files, its kubelet's process, its pods and its
/// cordons.
record NodeSnapshot(KubeadmCluster cluster, RealNode node, List<String> facts) {
  private static final String HOST =
      """
      find /etc /usr /var/lib/kubelet/{config.yaml,kubeadm-flags.env} ! -type d -printf '%p %C@\\n'
      echo "kubelet PID $(cat /run/nodewright/kubelet.pid)"
      """;

  NodeSnapshot {
    facts = List.copyOf(facts);
  }

  static NodeSnapshot of(KubeadmCluster cluster, RealNode node) throws IOException {
    String pods =
        cluster.kubectl(
            "get",
            "pods",
            "--field-selector=spec.nodeName=" + node.name(),
            "--output=jsonpath={range .items[*]}pod {.metadata.name} {.metadata.deletionTimestamp};{end}");
    String all = node.run(HOST) + pods + "\ncordons: " + cordons(cluster, node);
    return new NodeSnapshot(cluster, node, all.lines().toList());
  }

  /// Empty if the node was never cordoned. The kubelet's events reveal a cordon that was lifted.
  static String cordons(KubeadmCluster cluster, RealNode node) throws IOException {
    return cluster.kubectl("get", "node", node.name(), "--output=jsonpath={.spec.unschedulable}")
        + cluster.kubectl(
            "get",
            "events",
            "--output=name",
            "--field-selector=reason=NodeNotSchedulable,involvedObject.name=" + node.name());
  }

  void checkUnchanged() throws IOException {
    Set<String> now = new TreeSet<>(of(cluster, node).facts);
    List<String> gone = new ArrayList<>();
    for (String fact : facts) {
      if (!now.remove(fact)) {
        gone.add(fact);
      }
    }
    CheckFailedException.unless(
        gone.isEmpty() && now.isEmpty(),
        "%s changed from %s to %s".formatted(node.name(), gone, now));
  }
}
