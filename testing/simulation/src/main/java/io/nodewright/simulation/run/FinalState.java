package io.nodewright.simulation.run;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.node.NodeStates;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.cluster.VirtualCluster;
import io.nodewright.simulation.invariant.ClusterState;
import io.nodewright.simulation.node.Machine;
import io.nodewright.simulation.server.Kind;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The state at the end of a run, for comparing runs: statuses, ConfigMaps, hosts and node
/// annotations. Restart counts are removed from the annotations.
///
/// Annotations that depend on timing are omitted. For example, `rebooted_<nodewright>` depends on
/// whether a reboot was recorded before a reset, `runtimeRequiredCordon` on when a user uncordoned
/// the node, and `rollout_<nodewright>` on which node started first.
///
/// @param facts the values, keyed by the object that they describe
public record FinalState(SortedMap<String, String> facts) {

  public FinalState {
    facts = Collections.unmodifiableSortedMap(new TreeMap<>(facts));
  }

  static FinalState of(ClusterState state, VirtualCluster cluster) {
    SortedMap<String, String> facts = new TreeMap<>();
    for (Node node : state.nodes().values()) {
      String name = node.getMetadata().getName();
      for (Map.Entry<String, String> annotation :
          NullDefaults.map(node.getMetadata().getAnnotations()).entrySet()) {
        if (annotation.getKey().startsWith(Keys.PREFIX)
            && !annotation.getKey().startsWith(Keys.rebooted(""))
            && !annotation.getKey().startsWith(Keys.rollout(""))
            && !annotation.getKey().equals(Keys.BOOTSTRAPPED_AT)
            && !annotation.getKey().equals(Keys.RUNTIME_REQUIRED_CORDON)) {
          facts.put("node %s %s".formatted(name, annotation.getKey()), record(annotation));
        }
      }
    }
    for (NodeWrightView each : state.nodeWrights().values()) {
      facts.put(
          "nodewright " + each.name(),
          "%s %s %s %s"
              .formatted(
                  each.status().status(),
                  each.status().completeNodes(),
                  each.status().configUpdates(),
                  each.deleting()));
    }
    cluster
        .server()
        .list(Kind.CONFIG_MAP)
        .forEach(
            map -> {
              if (!ClusterState.nodeWrightOf(map).isEmpty()) {
                facts.put(
                    "config " + map.getMetadata().getName(),
                    new TreeMap<>(NullDefaults.map(map.getData())).toString());
              }
            });
    for (Machine machine : cluster.machines().values()) {
      facts.put("host " + machine.name(), machine.host().installed().toString());
    }
    return new FinalState(facts);
  }

  private static String record(Map.Entry<String, String> annotation) {
    return (annotation.getKey().startsWith(Keys.nodeState(""))
                || annotation.getKey().startsWith(Keys.managed("")))
            && NodeStates.read(annotation.getValue()) instanceof NodeState.Known(var entries)
        ? entries.values().stream()
            .map(entry -> entry.ref() + " " + entry.stage() + " " + entry.state())
            .toList()
            .toString()
        : annotation.getValue();
  }

  /// Describes how the other state differs; empty if they are equal.
  public String difference(FinalState other) {
    StringBuilder text = new StringBuilder();
    SortedMap<String, String> all = new TreeMap<>(facts);
    all.putAll(other.facts);
    for (String key : all.keySet()) {
      String one = facts.getOrDefault(key, "absent");
      String two = other.facts.getOrDefault(key, "absent");
      if (!one.equals(two)) {
        text.append("%s: %s, not %s; ".formatted(key, two, one));
      }
    }
    return text.toString();
  }
}
