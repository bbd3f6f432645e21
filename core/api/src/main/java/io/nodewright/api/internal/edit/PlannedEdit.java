package io.nodewright.api.internal.edit;

import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/// What to do with one node: patch it, skip it or report an error.
public sealed interface PlannedEdit {

  /// Patch the node.
  ///
  /// @param patch a merge patch, without a resourceVersion
  /// @param plan the message for a preview or dry run
  /// @param done the message after the patch was applied
  /// @param notes further messages to print after the patch was applied
  record Change(ObjectNode patch, String plan, String done, List<String> notes)
      implements PlannedEdit {
    public Change {
      notes = List.copyOf(notes);
    }
  }

  /// Leave the node unchanged.
  ///
  /// @param reason the short reason for JSON or YAML output
  /// @param message the message for text output
  /// @param warning whether to print the message as a warning
  record Skip(String reason, String message, boolean warning) implements PlannedEdit {}

  /// Leave the node unchanged and report an error.
  record Refuse(String error) implements PlannedEdit {}

  static Skip skipped(String node, String reason) {
    return new Skip(reason, "node \"%s\": %s; skipped".formatted(node, reason), true);
  }
}
