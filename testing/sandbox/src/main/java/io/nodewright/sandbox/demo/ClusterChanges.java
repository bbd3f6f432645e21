package io.nodewright.sandbox.demo;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Status;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.workload.WorkloadEnd;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Describes what has happened to the nodes and their workloads between two polls.
final class ClusterChanges {
  private final Sandbox sandbox;
  private final Map<String, Node> nodes = new HashMap<>();
  private final Set<String> webPods = new HashSet<>();
  private final Set<String> everCordoned = new HashSet<>();
  private final Set<String> complete = new HashSet<>();
  private int reportedEvictions;

  ClusterChanges(Sandbox sandbox) {
    this.sandbox = sandbox;
  }

  /// Returns one line for each change. The first call only records the state.
  List<String> poll(PublishedStatus status) {
    List<String> lines = new ArrayList<>();
    List<Pod> ready = new DemoWorkloads(sandbox).readyWebPods();
    List<WorkloadEnd> evicted = new DemoWorkloads(sandbox).evictions();
    for (Node node : sandbox.client().nodes().list().getItems()) {
      String name = node.getMetadata().getName();
      Node old = nodes.put(name, node);
      if (old != null) {
        changes(old, node, status).forEach(change -> lines.add(name + ": " + change));
      }
    }
    while (reportedEvictions < evicted.size()) {
      lines.add(evicted.get(reportedEvictions++).node() + ": evicted a web pod");
    }
    for (Pod pod : ready) {
      if (webPods.add(pod.getMetadata().getName()) && !evicted.isEmpty()) {
        lines.add("        a replacement pod runs on " + pod.getSpec().getNodeName());
      }
    }
    return lines;
  }

  boolean anyCordoned() {
    return nodes.values().stream().anyMatch(ClusterChanges::cordoned);
  }

  private List<String> changes(Node old, Node node, PublishedStatus status) {
    String name = node.getMetadata().getName();
    List<String> changes = new ArrayList<>();
    if (cordoned(node) && !cordoned(old)) {
      everCordoned.add(name);
      changes.add("cordoned");
    }
    if (!bootId(node).equals(bootId(old))) {
      changes.add("rebooted");
    }
    if (!cordoned(node) && cordoned(old)) {
      changes.add("uncordoned");
    }
    if (status.nodeStatus().get(name) == Status.COMPLETE
        && !everCordoned.contains(name)
        && complete.add(name)) {
      changes.add("complete without a drain or a reboot");
    }
    return changes;
  }

  private static boolean cordoned(Node node) {
    return Boolean.TRUE.equals(node.getSpec().getUnschedulable());
  }

  private static String bootId(Node node) {
    return node.getStatus().getNodeInfo().getBootID();
  }
}
