package io.nodewright.cli.edit;

import io.nodewright.api.internal.edit.NodeChange;
import io.nodewright.api.internal.edit.NodeStatePatches;
import io.nodewright.api.internal.edit.NodeSummary;
import io.nodewright.api.internal.edit.PackageStateRemoval;
import io.nodewright.api.internal.edit.PlannedEdit;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.PendingWork;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.rollout.LabelSelector;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Sets a package's stage and state on a node, for `update-state`.
///
/// @param add true to only add the package to nodes that lack it, false to only update nodes that
///   have it
public record PackageStateUpdate(
    String nodeWright,
    LabelSelector selector,
    PackageSpec spec,
    Stage stage,
    StageState state,
    boolean add)
    implements NodeChange {

  @Override
  public PlannedEdit plan(NodeSummary node) {
    return switch (node.state(nodeWright)) {
      case NodeState.Unreadable _ -> PackageStateRemoval.unreadable(node, nodeWright);
      case NodeState.Known known -> add ? insert(node, known) : replace(node, known);
    };
  }

  private PlannedEdit replace(NodeSummary node, NodeState.Known known) {
    if (!node.hasStateOf(nodeWright)) {
      return PlannedEdit.skipped(node.name(), "no state of nodewright \"" + nodeWright + "\"");
    }
    PackageRecord old = known.entries().get(spec.ref());
    if (old == null) {
      return PlannedEdit.skipped(node.name(), "no entry for " + shown());
    }
    PackageRecord next =
        new PackageRecord(
            old.ref(),
            spec.image(),
            spec.containerSha(),
            stage,
            state,
            old.restarts(),
            old.interruptPending(),
            old.sequence(),
            old.unknownMembers(),
            old.configDigest(),
            stage == Stage.POST_INTERRUPT ? PendingWork.NONE : old.pending().withInterruptId(""));
    return change(node, known, next, at(old.stage(), old.state()) + " -> " + at(stage, state));
  }

  private PlannedEdit insert(NodeSummary node, NodeState.Known known) {
    if (!selector.matches(node.labels())) {
      return PlannedEdit.skipped(node.name(), "not selected by nodewright \"" + nodeWright + "\"");
    }
    if (known.entries().containsKey(spec.ref())) {
      return new PlannedEdit.Skip(
          "already has an entry",
          "node \"%s\" already has an entry for %s; skipped".formatted(node.name(), shown()),
          true);
    }
    boolean owes = spec.interrupt() instanceof Interrupt.Of && stage.before(Stage.POST_INTERRUPT);
    PackageRecord next =
        new PackageRecord(
            spec.ref(),
            spec.image(),
            spec.containerSha(),
            stage,
            state,
            0,
            owes,
            0,
            Collections.emptySortedMap());
    return change(node, known, next, "added at " + at(stage, state));
  }

  private PlannedEdit change(
      NodeSummary node, NodeState.Known known, PackageRecord next, String how) {
    SortedMap<PackageRef, PackageRecord> entries = new TreeMap<>(known.entries());
    // The node state has one entry per package version; the highest sequence number marks the
    // current one. Give the updated entry the highest number, even if another version ran last.
    int latest =
        PackageStateRemoval.of(known.entries(), spec.name()).values().stream()
            .filter(other -> !other.ref().equals(spec.ref()))
            .mapToInt(PackageRecord::sequence)
            .max()
            .orElse(-1);
    entries.put(spec.ref(), next.inSequence(Math.max(next.sequence(), latest + 1)));
    String line = "node \"%s\": %s %s".formatted(node.name(), shown(), how);
    return new PlannedEdit.Change(
        NodeStatePatches.store(nodeWright, entries), line, line, List.of());
  }

  private String shown() {
    return spec.name() + "@" + spec.ref().version();
  }

  private static String at(Stage stage, StageState state) {
    return stage.word() + "/" + state.word();
  }
}
