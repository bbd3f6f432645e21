package io.nodewright.cli.edit;

import io.nodewright.api.Keys;
import io.nodewright.api.internal.edit.NodeChange;
import io.nodewright.api.internal.edit.NodeSummary;
import io.nodewright.api.internal.edit.PlannedEdit;
import io.nodewright.cli.console.JsonYamlPrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// Sets or removes a node's `ignore` label.
///
/// @param ignored true to set the label, false to remove it
public record IgnoreLabel(boolean ignored) implements NodeChange {

  @Override
  public PlannedEdit plan(NodeSummary node) {
    String name = node.name();
    List<String> present =
        Stream.of(Keys.IGNORE, Keys.LEGACY_IGNORE).filter(node.labels()::containsKey).toList();
    if (ignored ? node.ignored() : present.isEmpty()) {
      String reason = ignored ? "already ignored" : "not ignored";
      return new PlannedEdit.Skip(reason, "node \"%s\": %s".formatted(name, reason), false);
    }
    ObjectNode patch = JsonYamlPrinter.object();
    ObjectNode labels = patch.putObject("metadata").putObject("labels");
    if (ignored) {
      labels.put(Keys.IGNORE, Keys.TRUE);
    } else {
      present.forEach(labels::putNull);
    }
    return new PlannedEdit.Change(
        patch,
        "node \"%s\": %s label %s"
            .formatted(
                name,
                ignored ? "set" : "remove",
                ignored ? Keys.IGNORE + "=true" : String.join(" and ", present)),
        "node \"%s\": %s".formatted(name, ignored ? "ignored" : "no longer ignored"),
        ignored ? notes(node) : List.of());
  }

  private static List<String> notes(NodeSummary node) {
    List<String> notes = new ArrayList<>();
    if (node.unschedulable()) {
      notes.add("node \"%s\" is cordoned; ignoring it does not uncordon it".formatted(node.name()));
    }
    String prefix = Keys.rollout("");
    if (node.annotations().containsKey(Keys.UNVERIFIED)
        || node.annotations().keySet().stream()
            .filter(key -> key.startsWith(prefix))
            .anyMatch(
                key -> node.rollout(key.substring(prefix.length())).history().last().running())) {
      notes.add(
          "node \"%s\" has not finished a change; another node can now take its place, also as a canary"
              .formatted(node.name()));
    }
    return notes;
  }
}
