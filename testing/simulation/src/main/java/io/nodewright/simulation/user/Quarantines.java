package io.nodewright.simulation.user;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSpec;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.simulation.scenario.UserAction;
import io.nodewright.simulation.server.ApiClient;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.server.ObjectPart;
import io.nodewright.simulation.server.ShallowCopies;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// What NVSentinel writes to a Node.
final class Quarantines {

  private final ApiClient client;

  /// The nodes that were schedulable when their quarantine began.
  private final Set<String> cordoned = new HashSet<>();

  Quarantines(ApiClient client) {
    this.client = client;
  }

  void set(String name, boolean on) {
    client.edit(
        Kind.NODE,
        name,
        ObjectPart.OBJECT,
        node -> {
          Map<String, String> annotations =
              new HashMap<>(NullDefaults.map(node.getMetadata().getAnnotations()));
          NodeSpec spec = ShallowCopies.copy(node.getSpec());
          if (on) {
            annotations.put(UserAction.Quarantine.KEY, "True");
            if (!Boolean.TRUE.equals(spec.getUnschedulable())) {
              cordoned.add(name);
              spec.setUnschedulable(true);
            }
          } else if (annotations.remove(UserAction.Quarantine.KEY) != null
              && cordoned.remove(name)) {
            spec.setUnschedulable(null);
          }
          node.getMetadata().setAnnotations(annotations);
          node.setSpec(spec);
          return node;
        });
  }

  void endAll() {
    client.list(Kind.NODE).stream()
        .map(Node::getMetadata)
        .filter(
            each -> NullDefaults.map(each.getAnnotations()).containsKey(UserAction.Quarantine.KEY))
        .forEach(each -> set(each.getName(), false));
  }
}
