package io.nodewright.cli.nodes;

import io.nodewright.api.internal.edit.NodeSummary;
import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.cli.console.Table;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.snapshot.NodeOrder;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The rows of `node list` and `node status`, sorted by node and then by NodeWright.
public final class NodeRows {

  private final List<NodeRow> rows;

  private NodeRows(List<NodeRow> rows) {
    this.rows = List.copyOf(rows);
  }

  /// One row for each node that the NodeWright selects or has state on.
  public static NodeRows ofMembers(NodeWrightView nodeWright, Collection<NodeSummary> nodes) {
    List<NodeRow> rows = new ArrayList<>();
    NodeStateCache states = new NodeStateCache();
    for (NodeSummary node : nodes) {
      if (node.hasStateOf(nodeWright.name())
          || nodeWright.spec().nodeSelector().matches(node.labels())) {
        rows.add(NodeRow.of(node, nodeWright.name(), nodeWright, states));
      }
    }
    return new NodeRows(rows);
  }

  /// One row for each node and each NodeWright that selects it or has state on it.
  ///
  /// @param only the only NodeWright to include; empty for all
  public static NodeRows of(
      Collection<NodeSummary> nodes, Map<String, NodeWrightView> nodeWrights, String only) {
    List<NodeRow> rows = new ArrayList<>();
    NodeStateCache states = new NodeStateCache();
    for (NodeSummary node : nodes) {
      SortedSet<String> names = node.nodeWrightsWithState();
      nodeWrights.values().stream()
          .filter(each -> node.linux() && each.spec().nodeSelector().matches(node.labels()))
          .forEach(each -> names.add(each.name()));
      for (String name : names) {
        if (only.isEmpty() || only.equals(name)) {
          rows.add(NodeRow.of(node, name, nodeWrights.get(name), states));
        }
      }
    }
    return new NodeRows(rows);
  }

  /// A warning for each malformed state annotation.
  public List<String> warnings() {
    return rows.stream().map(NodeRow::warning).filter(each -> !each.isEmpty()).toList();
  }

  public Table list(boolean wide) {
    List<String> headings = new ArrayList<>(List.of("NODE", "STATUS", "PACKAGES"));
    if (wide) {
      headings.addAll(List.of("RESTARTS", "SELECTED", "IGNORED", "ORDER"));
    }
    Table table = new Table(headings);
    for (NodeRow row : rows) {
      List<String> cells =
          new ArrayList<>(List.of(row.node().name(), row.status(), row.progress()));
      if (wide) {
        cells.add(Integer.toString(row.restarts()));
        cells.add(Boolean.toString(row.selected()));
        cells.add(Boolean.toString(row.node().ignored()));
        cells.add(order(row) == null ? "" : String.valueOf(order(row)));
      }
      table.add(cells);
    }
    return table;
  }

  /// The JSON or YAML output of `node list`.
  public ObjectNode listDocument(String nodeWright) {
    ObjectNode document = names(JsonYamlPrinter.object(), nodeWright);
    ArrayNode nodes = document.putArray("nodes");
    for (NodeRow row : rows) {
      ObjectNode json = nodes.addObject();
      json.put("nodeName", row.node().name());
      json.put("status", row.status());
      progress(json, row);
      json.put("restarts", row.restarts());
      json.put("selected", row.selected());
      json.put("ignored", row.node().ignored());
      json.put("order", order(row));
    }
    return document;
  }

  public Table status() {
    Table table =
        new Table(
            List.of(
                "NODE", "NODEWRIGHT", "STATUS", "PACKAGES", "CORDONED", "RUNTIME-REQUIRED-CORDON"));
    for (NodeRow row : rows) {
      table.add(
          List.of(
              row.node().name(),
              row.name(),
              row.status(),
              row.progress(),
              Boolean.toString(row.node().unschedulable()),
              Boolean.toString(row.node().persistentCordon())));
    }
    return table;
  }

  /// The table of `node status -o wide`, with a row for each package.
  public Table packages() {
    Table table =
        new Table(
            List.of(
                "NODE",
                "NODEWRIGHT",
                "PACKAGE",
                "VERSION",
                "STAGE",
                "STATE",
                "RESTARTS",
                "IMAGE",
                "CORDONED",
                "RUNTIME-REQUIRED-CORDON"));
    for (NodeRow row : rows) {
      List<List<String>> middles =
          row.entries().isEmpty()
              ? List.of(List.of("", "", "", "", "", ""))
              : row.entries().stream().map(row::cells).toList();
      for (List<String> middle : middles) {
        List<String> cells = new ArrayList<>(List.of(row.node().name(), row.name()));
        cells.addAll(middle);
        cells.add(Boolean.toString(row.node().unschedulable()));
        cells.add(Boolean.toString(row.node().persistentCordon()));
        table.add(cells);
      }
    }
    return table;
  }

  /// The JSON or YAML output of `node status`.
  public ArrayNode statusDocument() {
    ArrayNode document = JsonNodeFactory.instance.arrayNode();
    for (NodeRow row : rows) {
      ObjectNode json = document.addObject();
      json.put("nodeName", row.node().name());
      names(json, row.name());
      json.put("status", row.status());
      progress(json, row);
      ArrayNode packages = json.putArray("packages");
      row.entries().forEach(entry -> PackageRows.entry(packages.addObject(), entry));
      json.put("cordoned", row.node().unschedulable());
      json.put("runtimeRequiredCordon", row.node().persistentCordon());
      json.put("ignored", row.node().ignored());
      json.put("restarts", row.restarts());
      ArrayNode erroring = json.putArray("erroringPackages");
      row.entries().stream()
          .filter(entry -> entry.state() == StageState.ERRORING && !row.abandoned(entry))
          .forEach(entry -> erroring.add(shown(entry)));
    }
    return document;
  }

  private static String shown(PackageRecord entry) {
    return entry.ref().name() + "@" + entry.ref().version() + ":" + entry.stage().word();
  }

  private static ObjectNode names(ObjectNode json, String nodeWright) {
    json.put("nodewrightName", nodeWright);
    json.put("skyhookName", nodeWright);
    return json;
  }

  private static void progress(ObjectNode json, NodeRow row) {
    switch (row.state()) {
      case NodeState.Known known -> {
        PackageCompletion progress = PackageCompletion.of(known, row.nodeWright());
        json.put("packagesComplete", progress.complete());
        json.put("packagesTotal", progress.total());
      }
      case NodeState.Unreadable unreadable -> {
        json.putNull("packagesComplete");
        json.putNull("packagesTotal");
        json.put("error", row.warning() + ": " + unreadable.problem());
      }
    }
  }

  private static @org.jspecify.annotations.Nullable Integer order(NodeRow row) {
    NodeWrightView nodeWright = row.nodeWright();
    return row.node().rollout(row.name()).orders().values().stream()
        .filter(NodeOrder::assigned)
        .max(Comparator.comparingInt(NodeOrder::rollout))
        .map(NodeOrder::number)
        .orElse(nodeWright == null ? null : nodeWright.status().nodeOrder().get(row.node().name()));
  }
}
