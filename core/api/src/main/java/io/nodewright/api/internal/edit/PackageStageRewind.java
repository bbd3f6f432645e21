package io.nodewright.api.internal.edit;

import io.nodewright.engine.lifecycle.CurrentRecords;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageProgress;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Moves a package back to an earlier stage in a node's state, for `package rerun --stage`.
public record PackageStageRewind(String nodeWright, PackageSpec spec, Stage stage)
    implements NodeChange {

  @Override
  public PlannedEdit plan(NodeSummary node) {
    return switch (node.state(nodeWright)) {
      case NodeState.Unreadable _ -> PackageStateRemoval.unreadable(node, nodeWright);
      case NodeState.Known known -> plan(node, known);
    };
  }

  private PlannedEdit plan(NodeSummary node, NodeState.Known known) {
    SortedMap<PackageRef, PackageRecord> all =
        CurrentRecords.of(
            PackageStateRemoval.of(known.entries(), spec.name()), Map.of(spec.name(), spec));
    for (PackageRecord entry : all.values()) {
      if (entry.inUninstallCycle()) {
        return new PlannedEdit.Refuse(
            "node \"%s\": package \"%s\" is being uninstalled (stage %s); --stage cannot be used"
                .formatted(node.name(), spec.name(), entry.stage().word()));
      }
    }

    PackageRecord old = all.get(spec.ref());
    if (old == null) {
      return PlannedEdit.skipped(
          node.name(),
          all.isEmpty()
              ? "no entry for package \"" + spec.name() + "\""
              : "has version "
                  + all.keySet().stream()
                      .map(PackageRef::version)
                      .collect(Collectors.joining(", ")));
    }
    Stage due = latestAllowedStage(old);
    if (stage.after(due)) {
      return new PlannedEdit.Skip(
          "has not finished stage " + due.word(),
          "node \"%s\": %s has not finished stage %s; skipped. To skip a stage, use update-state"
              .formatted(node.name(), spec.name(), due.word()),
          true);
    }
    SortedMap<PackageRef, PackageRecord> entries = new TreeMap<>(known.entries());
    entries.put(spec.ref(), rewind(old));
    String to = stage.word() + "/" + StageState.IN_PROGRESS.word();
    String at = spec.name() + "@" + spec.ref().version();
    return new PlannedEdit.Change(
        NodeStatePatches.store(nodeWright, entries),
        "node \"%s\": set %s to %s".formatted(node.name(), at, to),
        "node \"%s\": %s set to %s".formatted(node.name(), at, to),
        List.of());
  }

  /// The latest stage at which a rerun can start without skipping unfinished work.
  private Stage latestAllowedStage(PackageRecord entry) {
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

  private PackageRecord rewind(PackageRecord old) {
    return old.movedTo(stage, spec)
        .withInterruptPending(
            spec.interrupt() instanceof Interrupt.Of && stage != Stage.POST_INTERRUPT);
  }
}
