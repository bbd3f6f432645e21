package io.nodewright.cli.edit;

import io.nodewright.cli.console.JsonYamlPrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// The result of a command that changes the cluster.
public final class ChangeReport {

  private record NodeMessage(String node, String text) {}

  private final List<String> changed = new ArrayList<>();
  private final List<NodeMessage> skipped = new ArrayList<>();
  private final List<NodeMessage> failed = new ArrayList<>();
  private boolean batchReset;

  public ChangeReport() {}

  /// Records an object as changed. In a dry run, this means that it would be changed.
  public void changed(String name) {
    changed.add(name);
  }

  public void skipped(String name, String reason) {
    skipped.add(new NodeMessage(name, reason));
  }

  public void failed(String name, String error) {
    failed.add(new NodeMessage(name, error));
  }

  public void batchReset() {
    batchReset = true;
  }

  /// Calls `action` with each skipped object's name and the reason.
  public void forEachSkipped(BiConsumer<String, String> action) {
    skipped.forEach(each -> action.accept(each.node(), each.text()));
  }

  /// Calls `action` with each failed object's name and the error.
  public void forEachFailed(BiConsumer<String, String> action) {
    failed.forEach(each -> action.accept(each.node(), each.text()));
  }

  public boolean anyFailed() {
    return !failed.isEmpty();
  }

  /// The summary line, such as `2 of 3 nodes updated`.
  public String summary() {
    int all = changed.size() + failed.size();
    return all == 0 ? "nothing to update" : changed.size() + " of " + all + " nodes updated";
  }

  /// The report for JSON or YAML output.
  ///
  /// @param command the full command name, such as `node reset`
  /// @param nodeWright empty if the command does not apply to a NodeWright
  public ObjectNode document(String command, boolean dryRun, String nodeWright) {
    ObjectNode json = JsonYamlPrinter.object();
    json.put("command", command);
    json.put("dryRun", dryRun);
    if (nodeWright.isEmpty()) {
      json.putNull("nodewright");
    } else {
      json.put("nodewright", nodeWright);
    }
    ArrayNode names = json.putArray("changed");
    changed.forEach(names::add);
    reasons(json.putArray("skipped"), skipped, "reason");
    reasons(json.putArray("failed"), failed, "error");
    json.put("batchReset", batchReset);
    return json;
  }

  private static void reasons(ArrayNode array, List<NodeMessage> reasons, String member) {
    for (NodeMessage each : reasons) {
      array.addObject().put("node", each.node()).put(member, each.text());
    }
  }
}
