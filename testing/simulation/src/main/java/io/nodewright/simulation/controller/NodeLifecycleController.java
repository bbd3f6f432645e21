package io.nodewright.simulation.controller;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeSpec;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.Taint;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.Times;
import io.nodewright.simulation.server.ApiClient;
import io.nodewright.simulation.server.ApiServer;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.server.ObjectPart;
import io.nodewright.simulation.server.ShallowCopies;
import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The node lifecycle controller. When a node's lease expires, it sets `Ready` to Unknown and adds
/// the `node.kubernetes.io/unreachable` taints. It removes the taints once the node is Ready again.
public final class NodeLifecycleController {

  private static final String UNREACHABLE = "node.kubernetes.io/unreachable";
  private static final Duration SOON = Duration.ofMillis(100);

  private final EventQueue queue;
  private final ApiServer server;
  private final ApiClient client;
  private final NodeLeases leases;

  private NodeLifecycleController(EventQueue queue, ApiServer server, NodeLeases leases) {
    this.queue = queue;
    this.server = server;
    this.client = server.as("node-lifecycle-controller");
    this.leases = leases;
  }

  public static void start(EventQueue queue, ApiServer server, NodeLeases leases) {
    NodeLifecycleController it = new NodeLifecycleController(queue, server, leases);
    leases.listen(it::enqueue);
    server.subscribe(Kind.NODE, it::changed);
  }

  private void changed(Change<Node> change) {
    // Recheck a tainted node: its kubelet may have set Ready again, and the taints must then go.
    if (change.type() != Change.Type.DELETED && tainted(change.object())) {
      enqueue(change.name());
    }
  }

  private void enqueue(String node) {
    queue.after(SOON, "node lifecycle", () -> sync(node));
  }

  private void sync(String name) {
    server
        .get(Kind.NODE, name)
        .ifPresent(
            node -> {
              if (leases.expired(name)) {
                markLost(node);
              } else if (ready(node) && tainted(node)) {
                client.edit(Kind.NODE, name, ObjectPart.OBJECT, each -> tainted(each, false));
              }
            });
  }

  private void markLost(Node node) {
    String name = node.getMetadata().getName();
    if (ready(node)) {
      client.edit(Kind.NODE, name, ObjectPart.STATUS, this::unknown);
    }
    if (!tainted(node)) {
      client.edit(Kind.NODE, name, ObjectPart.OBJECT, each -> tainted(each, true));
    }
  }

  private Node unknown(Node node) {
    NodeStatus status = ShallowCopies.copy(node.getStatus());
    List<NodeCondition> conditions = new ArrayList<>();
    for (NodeCondition each : NullDefaults.list(status.getConditions())) {
      if ("Ready".equals(each.getType())) {
        NodeCondition unknown = new NodeCondition();
        unknown.setType("Ready");
        unknown.setStatus("Unknown");
        unknown.setReason("NodeStatusUnknown");
        unknown.setMessage("Kubelet stopped posting node status.");
        unknown.setLastHeartbeatTime(each.getLastHeartbeatTime());
        unknown.setLastTransitionTime(Times.text(queue.now()));
        conditions.add(unknown);
      } else {
        conditions.add(each);
      }
    }
    status.setConditions(conditions);
    node.setStatus(status);
    return node;
  }

  private Node tainted(Node node, boolean lost) {
    NodeSpec spec = ShallowCopies.copy(node.getSpec() == null ? new NodeSpec() : node.getSpec());
    List<Taint> taints = new ArrayList<>(NullDefaults.list(spec.getTaints()));
    taints.removeIf(each -> UNREACHABLE.equals(each.getKey()));
    if (lost) {
      taints.add(taint("NoSchedule"));
      taints.add(taint(Taints.NO_EXECUTE));
    }
    spec.setTaints(taints);
    node.setSpec(spec);
    return node;
  }

  private Taint taint(String effect) {
    Taint taint = new Taint();
    taint.setKey(UNREACHABLE);
    taint.setEffect(effect);
    taint.setTimeAdded(Times.text(queue.now()));
    return taint;
  }

  private static boolean tainted(Node node) {
    return node.getSpec() != null
        && NullDefaults.list(node.getSpec().getTaints()).stream()
            .anyMatch(each -> UNREACHABLE.equals(each.getKey()));
  }

  private static boolean ready(Node node) {
    return node.getStatus() != null
        && NullDefaults.list(node.getStatus().getConditions()).stream()
            .anyMatch(each -> "Ready".equals(each.getType()) && "True".equals(each.getStatus()));
  }
}
