package io.nodewright.api.internal.edit;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Builds the status patch that resets a NodeWright's batch state.
///
/// @param order whether to reset the node order too
public record BatchReset(JsonNode status, boolean order) {

  /// The names of the compartments that have batch state, sorted.
  public List<String> compartments() {
    List<String> names = new ArrayList<>();
    status
        .path("compartmentStatuses")
        .properties()
        .forEach(
            each -> {
              if (each.getValue().path("batchState").isObject()) {
                names.add(each.getKey());
              }
            });
    return names.stream().sorted().toList();
  }

  public boolean needed() {
    return !compartments().isEmpty() || (order && ordered());
  }

  /// The merge patch, without a resourceVersion.
  public ObjectNode patch() {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    ObjectNode changed = patch.putObject("status");
    List<String> names = compartments();
    if (!names.isEmpty()) {
      ObjectNode compartments = changed.putObject("compartmentStatuses");
      for (String name : names) {
        ObjectNode batch = compartments.putObject(name).putObject("batchState");
        batch.put("currentBatch", 1);
        batch.put("consecutiveFailures", 0);
        batch.put("completedNodes", 0);
        batch.put("failedNodes", 0);
        batch.put("shouldStop", false);
        batch.put("lastBatchSize", 0);
        batch.put("lastBatchFailed", false);
        batch.putArray("currentBatchNodes");
      }
    }
    if (order) {
      changed.putNull("nodePriority");
      changed.putNull("nodeOrder");
      changed.put("nodeOrderOffset", 0);
    }
    return patch;
  }

  private boolean ordered() {
    return !status.path("nodePriority").isEmpty()
        || !status.path("nodeOrder").isEmpty()
        || status.path("nodeOrderOffset").asInt(0) != 0;
  }
}
