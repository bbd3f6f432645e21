package io.nodewright.simulation.user;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.internal.edit.Lookup;
import io.nodewright.api.internal.edit.NodeChange;
import io.nodewright.api.internal.edit.NodeOrderEdit;
import io.nodewright.api.internal.edit.NodeReset;
import io.nodewright.api.internal.edit.NodeSummary;
import io.nodewright.api.internal.edit.PackageStageRewind;
import io.nodewright.api.internal.edit.PackageStateRemoval;
import io.nodewright.api.internal.edit.PlannedEdit;
import io.nodewright.api.internal.edit.UninstallGuard;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.simulation.scenario.UserAction;
import io.nodewright.simulation.server.ApiClient;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.server.ObjectPart;
import io.nodewright.simulation.server.PatchKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Applies the kubectl plugin's Node edits. Methods return false if the plugin would refuse.
/// `--abandon-uninstall` and `update-state` are not simulated: after such a manual override, no
/// invariant could check the host.
final class NodeStateCommands {

  private final ApiClient client;

  NodeStateCommands(ApiClient client) {
    this.client = client;
  }

  boolean rerun(UserAction.Rerun rerun) {
    String nodeWright = rerun.nodeWright();
    if (!(lookUp(nodeWright) instanceof Lookup.Found(var view))) {
      return false;
    }
    PackageSpec spec = view.spec().packages().get(rerun.name());
    if (rerun.stage().isEmpty()) {
      NodeChange removal = new PackageStateRemoval(nodeWright, rerun.name(), "");
      return apply(
              nodes(rerun.node()),
              guarded(nodeWright, rerun.name(), NodeOrderEdit.keeping(nodeWright, removal)))
          > 0;
    }
    return spec != null
        && apply(
                nodes(rerun.node()),
                new PackageStageRewind(nodeWright, spec, Stage.of(rerun.stage()).orElseThrow()))
            > 0;
  }

  /// The plugin's `reset --package` command.
  boolean resetPackage(String nodeWright, String name) {
    List<NodeSummary> nodes = nodes("");
    NodeChange removal = new PackageStateRemoval(nodeWright, name, "");
    return apply(
            nodes,
            guarded(
                nodeWright,
                name,
                NodeOrderEdit.restarting(nodeWright, removal, nodes, name::equals)))
        > 0;
  }

  /// The Node writes of `node reset`, or of `reset` if no node is named.
  boolean reset(String nodeWright, String onNode) {
    List<NodeSummary> nodes = nodes(onNode);
    NodeChange reset = new NodeReset(nodeWright, lookUp(nodeWright));
    NodeChange ordered =
        onNode.isEmpty()
            ? NodeOrderEdit.restarting(nodeWright, reset, nodes, _ -> true)
            : NodeOrderEdit.keeping(nodeWright, reset);
    return apply(nodes, guarded(nodeWright, "", ordered)) >= 0;
  }

  private NodeChange guarded(String nodeWright, String packageName, NodeChange change) {
    return new UninstallGuard(nodeWright, lookUp(nodeWright), packageName, "", false).wrap(change);
  }

  /// Returns how many nodes were patched. If the change refuses any, patches none and returns -1.
  private int apply(List<NodeSummary> nodes, NodeChange change) {
    Map<String, String> patches = new LinkedHashMap<>();
    for (NodeSummary node : nodes) {
      switch (change.plan(node)) {
        case PlannedEdit.Change edit -> patches.put(node.name(), edit.patch().toString());
        case PlannedEdit.Skip _ -> {}
        case PlannedEdit.Refuse _ -> {
          return -1;
        }
      }
    }
    patches.forEach(
        (node, patch) -> client.patch(Kind.NODE, node, PatchKind.MERGE, patch, ObjectPart.OBJECT));
    return patches.size();
  }

  /// @param name empty for all nodes
  private List<NodeSummary> nodes(String name) {
    return client.list(Kind.NODE).stream()
        .map(NodeStateCommands::summary)
        .filter(node -> name.isEmpty() || node.name().equals(name))
        .toList();
  }

  private static NodeSummary summary(Node node) {
    return new NodeSummary(
        node.getMetadata().getName(),
        node.getMetadata().getResourceVersion(),
        node.getSpec() != null && NullDefaults.flag(node.getSpec().getUnschedulable(), false),
        new TreeMap<>(NullDefaults.map(node.getMetadata().getLabels())),
        new TreeMap<>(NullDefaults.map(node.getMetadata().getAnnotations())));
  }

  private Lookup lookUp(String name) {
    return client
        .get(Kind.NODEWRIGHT, name)
        .<Lookup>map(found -> new Lookup.Found(NodeWrightViews.of(found)))
        .orElseGet(Lookup.NotFound::new);
  }
}
