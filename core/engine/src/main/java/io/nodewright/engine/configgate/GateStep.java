package io.nodewright.engine.configgate;

import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/// The next step in copying a `configMap` edit from the spec to the package's ConfigMap. The "gate"
/// holds the edit back until the nodes are ready, and is "open" once the copying has begun.
///
/// @deprecated the engine updates the ConfigMap in one write, and each node compares its own digest
@Deprecated
public sealed interface GateStep {

  /// Nothing to do: the ConfigMap matches the spec.
  record Idle() implements GateStep {}

  /// The step that clears the stored list of changed config keys, once the edit has reached every
  /// node.
  record Forget() implements GateStep {}

  /// The `configMap` edit has to wait.
  ///
  /// @param why the cause, as a message
  /// @param release the remedy; empty if the wait ends by itself
  record Held(SortedSet<String> keys, String why, String release) implements GateStep {
    public Held {
      keys = new TreeSet<>(keys);
    }
  }

  /// The step that annotates the ConfigMap as about to change, so that the update resumes after an
  /// operator restart.
  record Open() implements GateStep {}

  /// The step that stores which config keys a `configMap` edit changes.
  ///
  /// @param keys the keys stored earlier, plus the newly changed ones
  record Remember(SortedSet<String> keys) implements GateStep {
    public Remember {
      keys = new TreeSet<>(keys);
    }
  }

  /// The step that moves these nodes back to the `config` stage.
  record Reset(List<String> nodes) implements GateStep {
    public Reset {
      nodes = List.copyOf(nodes);
    }
  }

  /// The step that replaces the ConfigMap's data, once all nodes are back at the `config` stage.
  record Deliver(SortedSet<String> keys) implements GateStep {
    public Deliver {
      keys = new TreeSet<>(keys);
    }
  }

  /// The observed state of the ConfigMap and the nodes, from which [GateStep#of] picks the step.
  ///
  /// @param holdsAll why the whole NodeWright is held; empty if it is not
  /// @param release the remedy for `holdsAll`
  /// @param open whether the ConfigMap is annotated as about to change
  /// @param difference the keys in which the ConfigMap differs from the spec
  /// @param stored the stored keys of the edit that is being rolled out
  record Facts(
      String holdsAll,
      String release,
      boolean open,
      SortedSet<String> difference,
      Collection<String> stored,
      List<GateNode> nodes) {}

  static GateStep of(Facts facts) {
    List<GateNode> nodes = facts.nodes();
    if (!facts.open()) {
      if (!facts.stored().isEmpty() && nodes.stream().allMatch(GateNode::done)) {
        return new Forget(); // any further edit waits until this is stored
      }
      if (facts.difference().isEmpty()) {
        return new Idle();
      }
    }
    if (!facts.holdsAll().isEmpty()) {
      return new Held(facts.difference(), facts.holdsAll(), facts.release());
    }
    if (nodes.stream().anyMatch(GateNode::uninstalling)) {
      return held(facts, GateNode::uninstalling, "the package is being uninstalled on", "");
    }
    if (nodes.stream().anyMatch(GateNode::unreadable)) {
      return held(
          facts,
          GateNode::unreadable,
          "the node state cannot be parsed on",
          "repair or remove the nodeState annotation there");
    }
    return facts.open() ? opened(facts) : closed(facts);
  }

  private static GateStep closed(Facts facts) {
    boolean erroring = facts.nodes().stream().anyMatch(GateNode::erroring);
    boolean settled = facts.nodes().stream().allMatch(node -> node.done() && !node.atWork());
    return erroring || settled
        ? new Open()
        : held(facts, node -> !node.done() || node.atWork(), "the package is not complete on", "");
  }

  /// Continues an update of the ConfigMap without rechecking its start conditions, which may no
  /// longer hold: an erroring node allows an update to start, but resetting that node then clears
  /// the error.
  private static GateStep opened(Facts facts) {
    if (facts.difference().isEmpty()) {
      return new Deliver(facts.difference()); // the edit was reverted, which ends its rollout
    }
    if (!facts.stored().containsAll(facts.difference())) {
      SortedSet<String> keys = new TreeSet<>(facts.stored());
      keys.addAll(facts.difference());
      return new Remember(keys);
    }
    List<String> pending = names(facts, node -> !node.reset());
    return pending.isEmpty() ? new Deliver(facts.difference()) : new Reset(pending);
  }

  private static Held held(Facts facts, Predicate<GateNode> by, String what, String release) {
    List<String> nodes = names(facts, by);
    String more = nodes.size() > 10 ? " and " + (nodes.size() - 10) + " more" : "";
    return new Held(
        facts.difference(),
        what + " " + String.join(", ", nodes.subList(0, Math.min(10, nodes.size()))) + more,
        release);
  }

  private static List<String> names(Facts facts, Predicate<GateNode> by) {
    return facts.nodes().stream().filter(by).map(GateNode::name).toList();
  }
}
