package io.nodewright.simulation.user;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.internal.edit.PendingApproval;
import io.nodewright.api.internal.edit.UndoEdit;
import io.nodewright.api.resource.ControllerRevisions;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.revision.Revisions;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.server.ApiClient;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.server.ObjectPart;
import io.nodewright.simulation.server.PatchKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The kubectl plugin's `rollout` commands, with the same writes as the plugin. Each returns false
/// if the plugin would refuse.
final class RolloutCommands {
  private final ApiClient client;

  RolloutCommands(ApiClient client) {
    this.client = client;
  }

  boolean undo(String name) {
    NodeWright current = client.get(Kind.NODEWRIGHT, name).orElse(null);
    NodeWrightView view = current == null ? null : NodeWrightViews.of(current);
    if (view == null || view.deleting()) {
      return false;
    }
    List<ControllerRevision> stored = client.list(Kind.CONTROLLER_REVISION);
    Revisions revisions =
        Revisions.of(
            stored.stream().flatMap(each -> ControllerRevisions.view(each).stream()).toList(),
            name,
            view.uid());
    Optional<UndoEdit> edit =
        view.undoTarget(revisions)
            .map(
                target ->
                    new UndoEdit(
                        JsonMapper.shared().valueToTree(current), view, target, packagesOf(target)))
            .filter(each -> !each.redundant(revisions));
    edit.ifPresent(
        each ->
            client.patch(
                Kind.NODEWRIGHT,
                name,
                PatchKind.MERGE,
                each.patch().toString(),
                ObjectPart.OBJECT));
    return edit.isPresent();
  }

  private JsonNode packagesOf(RevisionView revision) {
    return client
        .get(Kind.CONTROLLER_REVISION, revision.name())
        .flatMap(ControllerRevisions::packages)
        .orElseThrow();
  }

  /// Approves like `--force`, whatever the canaries' health.
  boolean approve(String name) {
    Optional<PendingApproval> pending =
        client.get(Kind.NODEWRIGHT, name).map(NodeWrightViews::of).flatMap(PendingApproval::of);
    pending.ifPresent(
        each ->
            client.edit(
                Kind.NODEWRIGHT,
                name,
                ObjectPart.OBJECT,
                nodeWright -> annotated(nodeWright, Keys.APPROVED, each.approval().text())));
    return pending.isPresent();
  }

  /// Dismisses the deleted Nodes of every rollout.
  void dismissAll() {
    Set<String> existing =
        client.list(Kind.NODE).stream()
            .map(node -> node.getMetadata().getUid())
            .collect(Collectors.toSet());
    for (NodeWright each : client.list(Kind.NODEWRIGHT)) {
      String name = each.getMetadata().getName();
      String uids =
          client.list(Kind.CONTROLLER_REVISION).stream()
              .flatMap(stored -> ControllerRevisions.view(stored).stream())
              .filter(revision -> revision.nodeWright().equals(name))
              .flatMap(revision -> revision.state().attempts().entries().keySet().stream())
              .filter(uid -> !existing.contains(uid))
              .collect(Collectors.joining(","));
      if (!uids.isEmpty()) {
        client.edit(
            Kind.NODEWRIGHT,
            name,
            ObjectPart.OBJECT,
            nodeWright -> annotated(nodeWright, Keys.DISMISSED, uids));
      }
    }
  }

  /// The deselected nodes that still count in a rollout, until a person ignores them.
  Set<String> deselectedAttempts() {
    Set<String> found = new TreeSet<>();
    for (NodeWright each : client.list(Kind.NODEWRIGHT)) {
      NodeWrightView view = NodeWrightViews.of(each);
      client.list(Kind.CONTROLLER_REVISION).stream()
          .flatMap(stored -> ControllerRevisions.view(stored).stream())
          .filter(revision -> revision.nodeWright().equals(view.name()))
          .flatMap(revision -> revision.state().attempts().entries().values().stream())
          .flatMap(entry -> client.get(Kind.NODE, entry.node()).stream())
          .map(Node::getMetadata)
          .filter(node -> !view.spec().nodeSelector().matches(node.getLabels()))
          .forEach(node -> found.add(node.getName()));
    }
    return found;
  }

  void approveAll() {
    client.list(Kind.NODEWRIGHT).forEach(each -> approve(each.getMetadata().getName()));
  }

  private static NodeWright annotated(NodeWright nodeWright, String key, String value) {
    Map<String, String> annotations =
        new HashMap<>(NullDefaults.map(nodeWright.getMetadata().getAnnotations()));
    annotations.put(key, value);
    nodeWright.getMetadata().setAnnotations(annotations);
    return nodeWright;
  }
}
