package io.nodewright.cli.edit;

import io.nodewright.api.Keys;
import io.nodewright.api.node.ScaleDownGuards;
import io.nodewright.cli.cluster.NodeWrights.Look;
import io.nodewright.cli.cluster.SeenNode;
import io.nodewright.cli.console.Documents;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/// Removes a NodeWright's state annotations and status label from a node.
public final class Reset implements NodeChange {

  private static final String CORDON = Keys.cordon("");
  private static final String EMPTY = "{}";

  private final String nodeWright;
  private final Look look;
  private final List<String> annotations;

  /// @param look the NodeWright, if it exists; determines whether the cordon annotation is kept
  public Reset(String nodeWright, Look look) {
    this.nodeWright = nodeWright;
    this.look = look;
    this.annotations =
        List.of(
            Keys.nodeState(nodeWright),
            Keys.status(nodeWright),
            Keys.drainStart(nodeWright),
            Keys.drainBlocked(nodeWright),
            Keys.rebooted(nodeWright),
            Keys.version(nodeWright));
  }

  /// Whether the node has anything to reset.
  public boolean concerns(SeenNode node) {
    return annotations.stream().anyMatch(node.annotations()::containsKey)
        || node.labels().containsKey(Keys.status(nodeWright))
        || releases(node)
        || (look instanceof Look.Gone
            && !node.annotations().getOrDefault(Keys.managed(nodeWright), EMPTY).equals(EMPTY));
  }

  @Override
  public Step step(SeenNode node) {
    if (!concerns(node)) {
      return new Step.Skip("nothing to reset", "node \"" + node.name() + "\": unchanged", false);
    }
    ObjectNode patch = Documents.object();
    ObjectNode metadata = patch.putObject("metadata");
    ObjectNode nulls = metadata.putObject("annotations");
    annotations.stream().filter(node.annotations()::containsKey).forEach(nulls::putNull);
    // Keep one annotation. Otherwise the node would look new, and be tainted and drained at once.
    if (look instanceof Look.Gone || !node.annotations().containsKey(Keys.managed(nodeWright))) {
      nulls.put(Keys.managed(nodeWright), EMPTY);
    }
    if (look instanceof Look.Gone) {
      nulls.putNull(Keys.rollout(nodeWright));
    }
    if (node.labels().containsKey(Keys.status(nodeWright))) {
      metadata.putObject("labels").putNull(Keys.status(nodeWright));
    }
    List<String> notes = new ArrayList<>();
    String done = "node \"" + node.name() + "\": reset";
    if (releases(node)) {
      nulls.putNull(Keys.cordon(nodeWright));
      if (!sharedCordon(node) && node.annotations().containsKey(Keys.SCALE_DOWN_GUARDS)) {
        ScaleDownGuards.read(node.annotations()).added().forEach(nulls::putNull);
        nulls.putNull(Keys.SCALE_DOWN_GUARDS);
      }
      if (node.unschedulable() && !otherwiseHeld(node)) {
        notes.add(
            "node \"%s\" stays cordoned; run kubectl uncordon once nothing else holds it"
                .formatted(node.name()));
      }
    } else if (node.annotations().containsKey(Keys.cordon(nodeWright))) {
      done += " (cordon kept)";
    }
    return new Step.Change(patch, done, done, notes);
  }

  /// Whether to remove the cordon annotation. It is kept if the NodeWright will run on the node
  /// again, because the operator then uncordons the node itself.
  private boolean releases(SeenNode node) {
    return node.annotations().containsKey(Keys.cordon(nodeWright))
        && switch (look) {
          case Look.Found(var view) -> !view.spec().nodeSelector().matches(node.labels());
          case Look.Gone _ -> true;
          case Look.Unreadable _ -> false;
        };
  }

  private boolean otherwiseHeld(SeenNode node) {
    return node.persistentCordon() || sharedCordon(node);
  }

  private boolean sharedCordon(SeenNode node) {
    return node.annotations().keySet().stream()
        .anyMatch(key -> key.startsWith(CORDON) && !key.equals(Keys.cordon(nodeWright)));
  }
}
