package io.nodewright.api.admission;

import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.v1alpha1.NodeWrightStatus;
import io.nodewright.api.v1alpha1.PackageStatus;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The packages of one NodeWright that each node has state for. Admission uses this to tell whether
/// a package is still installed anywhere.
///
/// @param byNode keyed by node name
public record RecordedPackages(SortedMap<String, OnNode> byNode) {

  /// No node has any package state, as on a create.
  public static final RecordedPackages NONE = new RecordedPackages(Collections.emptySortedMap());

  private static final Set<Stage> LAST_STAGES = Set.of(Stage.CONFIG, Stage.POST_INTERRUPT);

  public sealed interface OnNode {

    /// Package state that was parsed successfully.
    ///
    /// @param complete whether each package has finished all its stages, keyed by `name|version`
    record Packages(SortedMap<String, Boolean> complete) implements OnNode {
      public Packages {
        complete = Collections.unmodifiableSortedMap(new TreeMap<>(complete));
      }
    }

    /// Package state that could not be parsed. Any package may be installed, so all count as
    /// present.
    record Unreadable() implements OnNode {}
  }

  public RecordedPackages {
    byNode = Collections.unmodifiableSortedMap(new TreeMap<>(byNode));
  }

  /// Reads the copy of the package states in `status.nodeState`, which may be stale or incomplete.
  public static RecordedPackages inStatus(NodeWright stored) {
    NodeWrightStatus status = stored.getStatus();
    SortedMap<String, OnNode> byNode = new TreeMap<>();
    if (status != null) {
      NullDefaults.map(status.nodeState())
          .forEach(
              (node, entries) -> {
                SortedMap<String, Boolean> complete = new TreeMap<>();
                NullDefaults.map(entries)
                    .forEach((key, entry) -> complete.put(key, complete(entry)));
                byNode.put(node, new OnNode.Packages(complete));
              });
    }
    return new RecordedPackages(byNode);
  }

  /// Reads the given package states, which are keyed by node name.
  public static RecordedPackages onNodes(Map<String, NodeState> states) {
    SortedMap<String, OnNode> byNode = new TreeMap<>();
    states.forEach((node, state) -> byNode.put(node, read(state)));
    return new RecordedPackages(byNode);
  }

  /// Reads the annotations of the selected nodes. Includes packages that are still installed
  /// although their state was reset.
  public static RecordedPackages onNodes(NodeWrightView nodeWright, Collection<NodeView> nodes) {
    Map<String, NodeState> states = new TreeMap<>();
    for (NodeView node : nodes) {
      if (nodeWright.spec().nodeSelector().matches(node.labels())) {
        NodeRecord record = node.record(nodeWright.name());
        SortedMap<PackageRef, PackageRecord> all = new TreeMap<>(record.managedEntries());
        all.putAll(record.entries());
        states.put(
            node.name(),
            record.state() instanceof NodeState.Known ? new NodeState.Known(all) : record.state());
      }
    }
    return onNodes(states);
  }

  /// Merges with `others`. For a node that is in both, this object's entry wins.
  public RecordedPackages and(RecordedPackages others) {
    SortedMap<String, OnNode> all = new TreeMap<>(others.byNode);
    all.putAll(byNode);
    return new RecordedPackages(all);
  }

  /// Names of the nodes that have this version of the package, or whose state is unreadable.
  public List<String> nodesWith(PackageRef ref) {
    return nodes(packages -> packages.complete().containsKey(ref.key()), true);
  }

  /// Names of the nodes that have any version of the package, or whose state is unreadable.
  public List<String> nodesWith(String name) {
    return nodes(
        packages ->
            packages.complete().keySet().stream().anyMatch(key -> key.startsWith(name + "|")),
        true);
  }

  /// Names of the nodes where this version of the package is known to have finished all its stages.
  public List<String> nodesComplete(PackageRef ref) {
    return nodes(packages -> packages.complete().getOrDefault(ref.key(), false), false);
  }

  private List<String> nodes(Predicate<OnNode.Packages> wanted, boolean unreadable) {
    return byNode.entrySet().stream()
        .filter(
            node ->
                switch (node.getValue()) {
                  case OnNode.Packages packages -> wanted.test(packages);
                  case OnNode.Unreadable _ -> unreadable;
                })
        .map(Map.Entry::getKey)
        .toList();
  }

  private static OnNode read(NodeState state) {
    return switch (state) {
      case NodeState.Unreadable _ -> new OnNode.Unreadable();
      case NodeState.Known known -> {
        SortedMap<String, Boolean> complete = new TreeMap<>();
        known.entries().values().forEach(each -> complete.put(each.ref().key(), complete(each)));
        yield new OnNode.Packages(complete);
      }
    };
  }

  private static boolean complete(PackageRecord entry) {
    return entry.state() == StageState.COMPLETE && LAST_STAGES.contains(entry.stage());
  }

  private static boolean complete(@Nullable PackageStatus entry) {
    return entry != null
        && StageState.COMPLETE.word().equals(entry.state())
        && LAST_STAGES.stream().anyMatch(stage -> stage.word().equals(entry.stage()));
  }
}
