package io.nodewright.simulation.user;

import io.fabric8.kubernetes.client.CustomResource;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.internal.edit.BatchReset;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.CompartmentStatus;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.v1alpha1.NodeWrightStatus;
import io.nodewright.engine.status.HeldNodes;
import io.nodewright.engine.status.Verdict.Reason;
import io.nodewright.simulation.server.ApiClient;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.server.ObjectPart;
import io.nodewright.simulation.server.PatchKind;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/// The kubectl plugin's commands that edit NodeWrights, with the same writes as the plugin.
final class NodeWrightCommands {

  private final ApiClient client;
  private final NodeStateCommands records;

  NodeWrightCommands(ApiClient client, NodeStateCommands records) {
    this.client = client;
    this.records = records;
  }

  void pause(String nodeWright, boolean on) {
    annotate(nodeWright, Keys.PAUSE, on);
  }

  void disable(String nodeWright, boolean on) {
    annotate(nodeWright, Keys.DISABLE, on);
  }

  /// `node reset`, or `reset` if no node is named. Returns false if the plugin would refuse.
  boolean reset(String nodeWright, String onNode) {
    if (!records.reset(nodeWright, onNode)) {
      return false;
    }
    if (onNode.isEmpty() && client.get(Kind.NODEWRIGHT, nodeWright).isPresent()) {
      resetBatches(nodeWright, true);
    }
    return true;
  }

  /// Erases a status, like `kubectl patch --subresource=status` or a restore from a backup without
  /// statuses.
  <T extends CustomResource<?, ?>> void wipeStatus(Kind<T> kind, String name) {
    client.edit(
        kind,
        name,
        ObjectPart.STATUS,
        stored -> {
          stored.setStatus(null);
          return stored;
        });
  }

  void resetBatches(String nodeWright) {
    resetBatches(nodeWright, false);
  }

  /// Resumes paused and disabled NodeWrights, and resets stopped rollouts.
  void recover() {
    for (NodeWright each : client.list(Kind.NODEWRIGHT)) {
      String name = each.getMetadata().getName();
      Map<String, String> annotations = NullDefaults.map(each.getMetadata().getAnnotations());
      if (annotations.containsKey(Keys.PAUSE)) {
        pause(name, false);
      } else if (HeldNodes.of(NodeWrightViews.of(each).status())
          .find(Reason.START_REFUSED)
          .isPresent()) {
        pause(name, true); // resumed by the next call
      }
      if (annotations.containsKey(Keys.DISABLE)) {
        disable(name, false);
      }
      if (stopped(each)) {
        resetBatches(name);
      }
    }
  }

  private static boolean stopped(NodeWright nodeWright) {
    NodeWrightStatus status = nodeWright.getStatus();
    return status != null
        && NullDefaults.map(status.compartmentStatuses()).values().stream()
            .map(CompartmentStatus::batchState)
            .anyMatch(batch -> batch != null && NullDefaults.flag(batch.shouldStop(), false));
  }

  private void annotate(String nodeWright, String key, boolean on) {
    client.edit(
        Kind.NODEWRIGHT,
        nodeWright,
        ObjectPart.OBJECT,
        stored -> {
          Map<String, String> annotations =
              new HashMap<>(NullDefaults.map(stored.getMetadata().getAnnotations()));
          if (on) {
            annotations.put(key, Keys.TRUE);
          } else {
            annotations.remove(key);
          }
          stored.getMetadata().setAnnotations(annotations);
          return stored;
        });
  }

  private void resetBatches(String nodeWright, boolean order) {
    client
        .get(Kind.NODEWRIGHT, nodeWright)
        .map(NodeWright::getStatus)
        .map(status -> new BatchReset(JsonMapper.shared().valueToTree(status), order))
        .filter(BatchReset::needed)
        .ifPresent(
            reset ->
                client.patch(
                    Kind.NODEWRIGHT,
                    nodeWright,
                    PatchKind.MERGE,
                    reset.patch().toString(),
                    ObjectPart.STATUS));
  }
}
