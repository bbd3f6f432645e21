package io.nodewright.cli.nodes;

import io.nodewright.api.Keys;
import io.nodewright.api.internal.edit.NodeSummary;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Status;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One node's state for one NodeWright, from which a table row is built.
///
/// @param nodeWright null if it does not exist or was not read
record NodeRow(
    NodeSummary node, String name, @Nullable NodeWrightView nodeWright, NodeState state) {

  static NodeRow of(
      NodeSummary node, String name, @Nullable NodeWrightView nodeWright, NodeStateCache states) {
    return new NodeRow(node, name, nodeWright, states.of(node, name));
  }

  /// The node's status annotation, or else its entry in the NodeWright's status, or else `unknown`.
  String status() {
    String onNode = node.annotations().get(Keys.status(name));
    if (onNode != null) {
      return onNode;
    }
    Status published =
        nodeWright == null ? null : nodeWright.status().nodeStatus().get(node.name());
    if (published == null
        && nodeWright != null
        && nodeWright.status().truncated()
        && selected()
        && node.linux()) {
      return Status.WAITING.word(); // a large status omits the nodes that have not started
    }
    return (published == null ? Status.UNKNOWN : published).word();
  }

  /// The package entries, sorted by name and version; empty if the state annotation is malformed.
  List<PackageRecord> entries() {
    return switch (state) {
      case NodeState.Known known -> List.copyOf(known.entries().values());
      case NodeState.Unreadable _ -> List.of();
    };
  }

  /// Whether the entry's stage will never finish, because its package has left the spec. The entry
  /// stays as a record of what the host may have.
  boolean abandoned(PackageRecord entry) {
    return nodeWright != null
        && !nodeWright.spec().packages().containsKey(entry.ref().name())
        && entry.state().open()
        && !entry.inUninstallCycle();
  }

  /// The entry's cells in a table of packages.
  List<String> cells(PackageRecord entry) {
    return PackageRows.cells(entry, abandoned(entry) ? "abandoned" : entry.state().word());
  }

  int restarts() {
    return entries().stream().mapToInt(PackageRecord::restarts).sum();
  }

  /// Complete and total packages, such as `1/2`; `?` if the state annotation is malformed.
  String progress() {
    return switch (state) {
      case NodeState.Known known -> PackageCompletion.of(known, nodeWright).shown();
      case NodeState.Unreadable _ -> "?";
    };
  }

  boolean selected() {
    return nodeWright != null && nodeWright.spec().nodeSelector().matches(node.labels());
  }

  /// A warning if the state annotation is malformed; otherwise empty.
  String warning() {
    return switch (state) {
      case NodeState.Known _ -> "";
      case NodeState.Unreadable _ -> unreadable(node.name(), name);
    };
  }

  static String unreadable(String node, String nodeWright) {
    return "node \"%s\": annotation %s is not valid JSON"
        .formatted(node, Keys.nodeState(nodeWright));
  }
}
