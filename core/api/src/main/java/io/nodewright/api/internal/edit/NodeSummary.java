package io.nodewright.api.internal.edit;

import io.nodewright.api.Keys;
import io.nodewright.api.node.NodeStates;
import io.nodewright.api.node.RolloutAnnotation;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.snapshot.RolloutRecord;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The fields of a Node that commands need.
///
/// @param unschedulable `spec.unschedulable`, regardless of who set it
/// @param annotations only those with the NodeWright prefix, and the autoscalers' that it sets
public record NodeSummary(
    String name,
    String resourceVersion,
    boolean unschedulable,
    SortedMap<String, String> labels,
    SortedMap<String, String> annotations) {

  private static final String STATE = Keys.nodeState("");

  public NodeSummary {
    labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    annotations = Collections.unmodifiableSortedMap(new TreeMap<>(annotations));
  }

  /// Whether the node has a state annotation for this NodeWright, even a malformed one.
  public boolean hasStateOf(String nodeWright) {
    return annotations.containsKey(Keys.nodeState(nodeWright));
  }

  public NodeState state(String nodeWright) {
    String text = annotations.get(Keys.nodeState(nodeWright));
    return text == null ? NodeState.EMPTY : NodeStates.read(text);
  }

  /// Parses the node's `rollout_<nodeWright>` annotation: its order, batch and last handled reboot.
  public RolloutRecord rollout(String nodeWright) {
    return RolloutAnnotation.read(annotations.getOrDefault(Keys.rollout(nodeWright), "{}"));
  }

  /// The names of the NodeWrights for which the node has a state annotation.
  public SortedSet<String> nodeWrightsWithState() {
    SortedSet<String> names = new TreeSet<>();
    for (String key : annotations.tailMap(STATE).keySet()) {
      if (!key.startsWith(STATE)) {
        break;
      }
      names.add(key.substring(STATE.length()));
    }
    return names;
  }

  /// Whether the node runs Linux, as packages require. It counts as Linux if it has no OS label.
  public boolean linux() {
    return labels.getOrDefault("kubernetes.io/os", "linux").equals("linux");
  }

  /// Whether the `ignore` label is exactly `true`.
  public boolean ignored() {
    return Keys.ignored(labels);
  }

  /// Whether `runtimeRequiredCordonAfter` cordoned the node after its runtime-required taint was
  /// removed.
  public boolean persistentCordon() {
    return annotations.containsKey(Keys.RUNTIME_REQUIRED_CORDON);
  }
}
