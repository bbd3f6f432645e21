package io.nodewright.simulation.user;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.node.NodeStates;
import io.nodewright.api.node.RolloutAnnotation;
import io.nodewright.api.node.ScaleDownGuards;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.engine.lifecycle.CurrentRecords;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageProgress;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.snapshot.NodeOrder;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.RolloutRecord;
import io.nodewright.simulation.scenario.UserAction;
import io.nodewright.simulation.server.ApiClient;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.server.ObjectPart;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// Simulates the kubectl plugin's Node edits, with the same writes as `io.nodewright.cli.edit`.
/// Methods return false if the plugin would refuse. `--abandon-uninstall` and `update-state` are
/// not simulated: after such a manual override, no invariant could check the host.
final class NodeStateCommands {

  private final ApiClient client;

  NodeStateCommands(ApiClient client) {
    this.client = client;
  }

  boolean rerun(UserAction.Rerun rerun) {
    Optional<NodeWrightView> view = nodeWright(rerun.nodeWright());
    Optional<Node> node = client.get(Kind.NODE, rerun.node());
    if (view.isEmpty()
        || node.isEmpty()
        || uninstalls(node.get(), rerun.nodeWright(), rerun.name())) {
      return false;
    }
    if (rerun.stage().isEmpty()) {
      return removeEntries(
          node.get(), rerun.nodeWright(), rerun.name(), NodeStateCommands::keepOrder);
    }
    PackageSpec spec = view.get().spec().packages().get(rerun.name());
    SortedMap<PackageRef, PackageRecord> entries =
        new TreeMap<>(entries(node.get(), rerun.nodeWright()));
    PackageRecord entry = spec == null ? null : entries.get(spec.ref());
    Stage stage = Stage.of(rerun.stage()).orElseThrow();
    if (spec == null || entry == null || skips(entries, entry, spec, stage)) {
      return false;
    }
    entries.put(spec.ref(), again(entry, spec, stage));
    store(node.get(), rerun.nodeWright(), entries, UnaryOperator.identity());
    return true;
  }

  private static boolean skips(
      SortedMap<PackageRef, PackageRecord> entries,
      PackageRecord entry,
      PackageSpec spec,
      Stage stage) {
    return !CurrentRecords.of(entries, Map.of(spec.name(), spec)).containsKey(spec.ref())
        || stage.after(due(entry, spec));
  }

  private static Stage due(PackageRecord entry, PackageSpec spec) {
    if (entry.state() != StageState.COMPLETE) {
      return entry.stage();
    }
    if (entry.stage().before(Stage.CONFIG)) {
      return Stage.CONFIG;
    }
    return entry.stage() == Stage.CONFIG && PackageProgress.owesInterrupt(spec, entry, List.of())
        ? Stage.INTERRUPT
        : Stage.POST_INTERRUPT;
  }

  private static PackageRecord again(PackageRecord entry, PackageSpec spec, Stage stage) {
    return entry
        .movedTo(stage, spec)
        .withInterruptPending(
            spec.interrupt() instanceof Interrupt.Of && stage != Stage.POST_INTERRUPT);
  }

  /// The plugin's `reset --package` command.
  boolean resetPackage(String nodeWright, String name) {
    List<Node> nodes = client.list(Kind.NODE);
    if (refused(nodes, nodeWright, name)) {
      return false;
    }
    UnaryOperator<RolloutRecord> order = restartOrder(nodes, nodeWright, name::equals);
    boolean removed = false;
    for (Node node : nodes) {
      removed |= removeEntries(node, nodeWright, name, order);
    }
    return removed;
  }

  /// The Node writes of `node reset`, or of `reset` if no node is named.
  boolean reset(String nodeWright, String onNode) {
    List<Node> nodes =
        client.list(Kind.NODE).stream()
            .filter(node -> onNode.isEmpty() || node.getMetadata().getName().equals(onNode))
            .toList();
    if (refused(nodes, nodeWright, "")) {
      return false;
    }
    Optional<NodeWrightView> view = nodeWright(nodeWright);
    UnaryOperator<RolloutRecord> order =
        onNode.isEmpty()
            ? restartOrder(nodes, nodeWright, _ -> true)
            : NodeStateCommands::keepOrder;
    List<String> keys =
        List.of(
            Keys.nodeState(nodeWright),
            Keys.status(nodeWright),
            Keys.drainStart(nodeWright),
            Keys.drainBlocked(nodeWright),
            Keys.rebooted(nodeWright),
            Keys.version(nodeWright));
    for (Node node : nodes) {
      edit(
          node,
          (annotations, labels) -> {
            boolean changed = annotations.keySet().removeAll(keys);
            changed |= labels.remove(Keys.status(nodeWright)) != null;
            if (view.filter(each -> each.spec().nodeSelector().matches(labels)).isEmpty()) {
              changed |= releaseCordon(annotations, nodeWright);
            }
            if (view.isEmpty() && (changed || annotations.containsKey(Keys.managed(nodeWright)))) {
              annotations.put(Keys.managed(nodeWright), "{}");
              annotations.remove(Keys.rollout(nodeWright));
            } else if (changed) {
              annotations.putIfAbsent(Keys.managed(nodeWright), "{}");
              editRollout(annotations, nodeWright, order);
            }
          });
    }
    return true;
  }

  private static RolloutRecord keepOrder(RolloutRecord rollout) {
    return rollout.withOrderKept(true);
  }

  private static UnaryOperator<RolloutRecord> restartOrder(
      List<Node> nodes, String nodeWright, Predicate<String> packages) {
    SortedMap<String, Integer> latest = new TreeMap<>();
    for (Node node : nodes) {
      rollout(NullDefaults.map(node.getMetadata().getAnnotations()), nodeWright)
          .orders()
          .forEach((name, order) -> latest.merge(name, order.rollout(), Math::max));
    }
    latest.keySet().removeIf(packages.negate());
    return stored -> {
      RolloutRecord restarted = stored;
      for (Map.Entry<String, Integer> each : latest.entrySet()) {
        restarted = restarted.withOrder(each.getKey(), NodeOrder.reset(each.getValue()));
      }
      return restarted;
    };
  }

  private static void editRollout(
      Map<String, String> annotations, String nodeWright, UnaryOperator<RolloutRecord> change) {
    RolloutRecord stored = rollout(annotations, nodeWright);
    RolloutRecord changed = change.apply(stored);
    if (!changed.equals(stored)) {
      annotations.put(Keys.rollout(nodeWright), RolloutAnnotation.write(changed));
    }
  }

  private static RolloutRecord rollout(Map<String, String> annotations, String nodeWright) {
    return RolloutAnnotation.read(annotations.getOrDefault(Keys.rollout(nodeWright), "{}"));
  }

  private static boolean releaseCordon(Map<String, String> annotations, String nodeWright) {
    boolean released = annotations.remove(Keys.cordon(nodeWright)) != null;
    if (released
        && annotations.keySet().stream().noneMatch(key -> key.startsWith(Keys.cordon("")))) {
      ScaleDownGuards.read(annotations).added().forEach(annotations::remove);
      annotations.remove(Keys.SCALE_DOWN_GUARDS);
    }
    return released;
  }

  private boolean refused(List<Node> nodes, String nodeWright, String name) {
    return nodeWright(nodeWright).isPresent()
        && nodes.stream().anyMatch(node -> uninstalls(node, nodeWright, name));
  }

  /// @param name the package's name; empty for any package
  private static boolean uninstalls(Node node, String nodeWright, String name) {
    return entries(node, nodeWright).values().stream()
        .filter(entry -> name.isEmpty() || entry.ref().name().equals(name))
        .anyMatch(PackageRecord::inUninstallCycle);
  }

  private boolean removeEntries(
      Node node, String nodeWright, String name, UnaryOperator<RolloutRecord> order) {
    SortedMap<PackageRef, PackageRecord> entries = new TreeMap<>(entries(node, nodeWright));
    boolean removed = entries.keySet().removeIf(ref -> ref.name().equals(name));
    if (removed) {
      store(node, nodeWright, entries, order);
    }
    return removed;
  }

  private void store(
      Node node,
      String nodeWright,
      SortedMap<PackageRef, PackageRecord> entries,
      UnaryOperator<RolloutRecord> order) {
    edit(
        node,
        (annotations, _) -> {
          editRollout(annotations, nodeWright, order);
          if (entries.isEmpty()) {
            annotations.remove(Keys.nodeState(nodeWright));
          } else {
            annotations.put(
                Keys.nodeState(nodeWright), NodeStates.write(new NodeState.Known(entries)));
          }
        });
  }

  /// @param change receives the annotations and the labels
  private void edit(Node node, BiConsumer<Map<String, String>, Map<String, String>> change) {
    client.edit(
        Kind.NODE,
        node.getMetadata().getName(),
        ObjectPart.OBJECT,
        stored -> {
          Map<String, String> annotations =
              new HashMap<>(NullDefaults.map(stored.getMetadata().getAnnotations()));
          Map<String, String> labels =
              new HashMap<>(NullDefaults.map(stored.getMetadata().getLabels()));
          change.accept(annotations, labels);
          stored.getMetadata().setAnnotations(annotations);
          stored.getMetadata().setLabels(labels);
          return stored;
        });
  }

  private Optional<NodeWrightView> nodeWright(String name) {
    return client.get(Kind.NODEWRIGHT, name).map(NodeWrightViews::of);
  }

  /// The package states in the node's `nodeState` annotation. Empty if it is unreadable, since the
  /// plugin skips such a node.
  private static SortedMap<PackageRef, PackageRecord> entries(Node node, String nodeWright) {
    String text =
        NullDefaults.map(node.getMetadata().getAnnotations()).get(Keys.nodeState(nodeWright));
    return text != null && NodeStates.read(text) instanceof NodeState.Known(var entries)
        ? entries
        : Collections.emptySortedMap();
  }
}
