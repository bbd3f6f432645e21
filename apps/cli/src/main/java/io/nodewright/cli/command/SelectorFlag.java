package io.nodewright.cli.command;

import io.nodewright.api.Keys;
import io.nodewright.api.internal.edit.NodeSummary;
import io.nodewright.cli.cluster.NodeClient;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.nodes.NodePatterns;
import java.util.List;
import java.util.SortedMap;
import picocli.CommandLine.Option;

/// `-l`, `--selector`: restricts a command to nodes with matching labels.
final class SelectorFlag {

  @Option(
      names = {"-l", "--selector"},
      paramLabel = "<selector>",
      description = "Only nodes that match this label selector.")
  private String selector = "";

  boolean given() {
    return !selector.isBlank();
  }

  /// Lists the matching nodes, and warns of `ignore` labels that are neither `true` nor `false`.
  NodeClient.ListResult list(Session session) {
    NodeClient.ListResult nodes = session.nodes().list(selector);
    List<String> mislabeled =
        nodes.byName().values().stream()
            .filter(
                node ->
                    !List.of("true", "false")
                        .contains(node.labels().getOrDefault(Keys.IGNORE, "false")))
            .map(NodeSummary::name)
            .toList();
    if (!mislabeled.isEmpty()) {
      session
          .console()
          .warning(
              "label %s has no effect unless it is exactly \"true\"; check %s"
                  .formatted(Keys.IGNORE, NodeNames.counted(mislabeled)));
    }
    return nodes;
  }

  /// Parses the node arguments. If there are none, `--selector` is required and chooses the nodes.
  NodePatterns patterns(List<String> arguments) {
    return new NodePatterns(
        given() && arguments.isEmpty() ? List.of(".*") : Session.requireAtLeastOne(arguments));
  }

  /// The nodes to modify.
  ///
  /// @throws Failure if the selector or a pattern matches nothing
  List<NodeSummary> targets(Session session, NodePatterns patterns) {
    SortedMap<String, NodeSummary> nodes = session.nodes().list(selector).byName();
    if (given() && nodes.isEmpty()) {
      throw new Failure("no node matches \"" + selector + "\"");
    }
    return patterns.chooseAll(nodes.keySet()).stream().map(nodes::get).toList();
  }
}
