package io.nodewright.simulation.user;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.node.RolloutAnnotation;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.engine.inspection.NodeInspections;
import io.nodewright.engine.inspection.PackageInspections;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.RolloutRecord;
import io.nodewright.simulation.cluster.VirtualCluster;
import io.nodewright.simulation.node.Host;
import io.nodewright.simulation.node.Machine;
import io.nodewright.simulation.scenario.UserAction;
import io.nodewright.simulation.server.ApiClient;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.server.ObjectPart;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Changes to a host that only an inspection can see, and the plugin's `verify` command.
final class InspectionActions {

  private final VirtualCluster cluster;
  private final ApiClient client;

  InspectionActions(VirtualCluster cluster) {
    this.cluster = cluster;
    this.client = cluster.server().as(UserActionExecutor.PERSON);
  }

  void setActivation(UserAction.SetActivation action) {
    host(action.node()).ifPresent(host -> host.setActivation(action.activation()));
  }

  void edit(UserAction.EditHost edit) {
    host(edit.node())
        .ifPresent(
            host -> host.editByHand(new Host.PackageInstallKey(edit.nodeWright(), edit.name())));
  }

  void verify(UserAction.Verify command) {
    NodeWrightView view =
        client.get(Kind.NODEWRIGHT, command.nodeWright()).map(NodeWrightViews::of).orElse(null);
    if (view == null || view.deleting()) {
      return;
    }
    for (Node node : client.list(Kind.NODE)) {
      ObjectMeta meta = node.getMetadata();
      if ((command.node().isEmpty() || command.node().equals(meta.getName()))
          && view.spec().nodeSelector().matches(NullDefaults.map(meta.getLabels()))
          && NullDefaults.map(meta.getAnnotations()).containsKey(Keys.nodeState(view.name()))) {
        client.edit(Kind.NODE, meta.getName(), ObjectPart.OBJECT, stored -> request(view, stored));
      }
    }
  }

  private static Node request(NodeWrightView view, Node node) {
    Map<String, String> annotations = new HashMap<>(node.getMetadata().getAnnotations());
    String key = Keys.rollout(view.name());
    RolloutRecord record = RolloutAnnotation.read(annotations.getOrDefault(key, "{}"));
    NodeInspections all = record.inspections();
    for (PackageSpec spec : view.spec().packages().values()) {
      PackageInspections stored = all.of(spec.ref());
      all =
          all.with(
              spec.ref(),
              stored.toBuilder()
                  .requested(Math.max(stored.requested(), stored.answered()) + 1)
                  .build());
    }
    annotations.put(key, RolloutAnnotation.write(record.withInspections(all)));
    node.getMetadata().setAnnotations(annotations);
    return node;
  }

  private Optional<Host> host(String node) {
    return Optional.ofNullable(cluster.machines().get(node)).map(Machine::host);
  }
}
