package io.nodewright.cli.command;

import io.nodewright.api.internal.edit.BatchReset;
import io.nodewright.cli.cluster.ApiFailure;
import io.nodewright.cli.cluster.NodeWrightClient;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/// Resets a NodeWright's batch state with optimistic concurrency, retrying on conflict.
final class BatchStateWriter {

  private static final int MAX_ATTEMPTS = 5;

  private BatchStateWriter() {}

  /// Describes the reset for a dry run.
  static String plan(String name, BatchReset batches) {
    List<String> compartments = batches.compartments();
    return "nodewright \"%s\": reset %s"
        .formatted(
            name,
            compartments.isEmpty()
                ? "the order of nodes"
                : "batch state of %s (%s)"
                    .formatted(counted(compartments), String.join(", ", compartments)));
  }

  /// Formats a count, such as `2 compartments`.
  static String counted(List<String> compartments) {
    return compartments.size() + (compartments.size() == 1 ? " compartment" : " compartments");
  }

  /// Resets the batch state and, if `order` is true, the node order.
  static void write(NodeWrightClient nodeWrights, String name, boolean order) {
    for (int attempt = 1; ; attempt++) {
      NodeWrightClient.StoredStatus stored = nodeWrights.stored(name);
      ObjectNode patch = new BatchReset(stored.status(), order).patch();
      patch.putObject("metadata").put("resourceVersion", stored.resourceVersion());
      try {
        nodeWrights.mergeStatus(name, patch);
        return;
      } catch (ApiFailure e) {
        if (!e.conflict() || attempt == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
  }
}
