package io.nodewright.cli.edit;

import io.nodewright.api.Keys;
import io.nodewright.cli.cluster.NodeSummary;
import io.nodewright.cli.console.JsonYamlPrinter;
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
    List<String> notes =
        ignored && node.unschedulable()
            ? List.of("node \"%s\" is cordoned; ignoring it does not uncordon it".formatted(name))
            : List.of();
    return new PlannedEdit.Change(
        patch,
        "node \"%s\": %s label %s"
            .formatted(
                name,
                ignored ? "set" : "remove",
                ignored ? Keys.IGNORE + "=true" : String.join(" and ", present)),
        "node \"%s\": %s".formatted(name, ignored ? "ignored" : "no longer ignored"),
        notes);
  }
}
