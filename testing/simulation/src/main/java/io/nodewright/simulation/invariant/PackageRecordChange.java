package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.simulation.operator.ClientNames;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/// A change that the operator made to one package's record in a node's `nodeState` annotation.
///
/// @param before the old record; empty if there was none
/// @param after the new record; empty if it was removed
record PackageRecordChange(
    String nodeWright,
    Node node,
    PackageRef ref,
    List<PackageRecord> before,
    List<PackageRecord> after) {

  PackageRecordChange {
    before = List.copyOf(before);
    after = List.copyOf(after);
  }

  /// The records that an operator's write to a Node changes; empty for any other change.
  static List<PackageRecordChange> of(ClusterState state, Change<?> change) {
    return state.entryChanges(change);
  }

  static List<PackageRecordChange> made(ClusterState state, Change<?> change) {
    Optional<String> nodeWright = ClientNames.nodeWright(change.who());
    if (change.kind() != Kind.NODE
        || nodeWright.isEmpty()
        || !(change.before() instanceof Node before)
        || !(change.after() instanceof Node after)
        || Objects.equals(
            before.getMetadata().getAnnotations(), after.getMetadata().getAnnotations())) {
      return List.of();
    }
    if (!(state.record(before, nodeWright.get()) instanceof NodeState.Known(var old))
        || !(state.record(after, nodeWright.get()) instanceof NodeState.Known(var now))
        || old.equals(now)) {
      return List.of();
    }
    return changes(nodeWright.get(), before, old, now);
  }

  private static List<PackageRecordChange> changes(
      String nodeWright,
      Node node,
      SortedMap<PackageRef, PackageRecord> old,
      SortedMap<PackageRef, PackageRecord> now) {
    SortedSet<PackageRef> all = new TreeSet<>(old.keySet());
    all.addAll(now.keySet());
    List<PackageRecordChange> changes = new ArrayList<>();
    for (PackageRef ref : all) {
      List<PackageRecord> one = Optional.ofNullable(old.get(ref)).stream().toList();
      List<PackageRecord> other = Optional.ofNullable(now.get(ref)).stream().toList();
      if (!one.equals(other)) {
        changes.add(new PackageRecordChange(nodeWright, node, ref, one, other));
      }
    }
    return changes;
  }

  String nodeName() {
    return node.getMetadata().getName();
  }

  boolean created() {
    return before.isEmpty();
  }

  boolean removed() {
    return after.isEmpty();
  }

  /// Whether the record moves to another stage and is in progress. `uninstall-interrupt` is
  /// excluded: entering it only records that the uninstall has finished, and the interrupt starts
  /// with its Job.
  boolean starts() {
    return !removed()
        && after.getFirst().state() == StageState.IN_PROGRESS
        && after.getFirst().stage() != Stage.UNINSTALL_INTERRUPT
        && (created() || before.getFirst().stage() != after.getFirst().stage());
  }

  /// Whether the record moves to the same or an earlier stage, as after a config change or a
  /// cancelled uninstall.
  boolean sentBack() {
    return !created() && !removed() && !after.getFirst().stage().after(before.getFirst().stage());
  }

  @Override
  public String toString() {
    return "%s of %s on %s: %s -> %s"
        .formatted(ref, nodeWright, nodeName(), shown(before), shown(after));
  }

  private static String shown(List<PackageRecord> entry) {
    return entry.isEmpty()
        ? "absent"
        : "(%s, %s)".formatted(entry.getFirst().stage().word(), entry.getFirst().state().word());
  }
}
