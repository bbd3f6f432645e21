package io.nodewright.api.node;

import io.nodewright.api.Keys;
import io.nodewright.api.pod.DrainBlockers;
import io.nodewright.engine.action.Action.PatchNode;
import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.drain.CordonRelease;
import io.nodewright.engine.drain.DrainStart;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.maintenance.HealthVerification;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.RolloutRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// JSON Patches for the operator's annotations and labels on Nodes. Each tests the node's UID, its
/// package state and the old value of every key that it changes. A concurrent change to any of
/// those fails the patch, but a heartbeat does not.
public final class NodePatches {

  private static final String ANNOTATIONS = "annotations";
  private static final String LABELS = "labels";
  private static final String UNSCHEDULABLE = JsonPatch.pointer("spec", "unschedulable");
  private static final String UNCORDON_OWED =
      JsonPatch.pointer("metadata", ANNOTATIONS, Keys.UNCORDON_AFTER_QUARANTINE);

  private NodePatches() {}

  /// The patch for a node that has annotations, as any node registered by a kubelet does. It is
  /// empty if nothing needs to change.
  ///
  /// The cached view does not show whether the node has an annotations map. Without one, this patch
  /// fails, and the caller falls back to [#ofUnannotated].
  public static JsonPatch of(PatchNode action) {
    return patch(action, false);
  }

  /// The patch for a node with no annotations: it tests that the annotations map is absent, then
  /// creates the map. It fails on any other node.
  ///
  /// @return empty if the node had operator annotations when the action was decided: someone has
  ///   removed them since, and they must not be restored
  public static Optional<JsonPatch> ofUnannotated(PatchNode action) {
    return RawNodeRecord.of(action.seen().record(action.nodeWright())).annotated()
            || action.seen().marks().unverified().present()
            || action.seen().marks().disruption().present()
        ? Optional.empty()
        : Optional.of(patch(action, true));
  }

  /// The patch that sets only the node's `unverified` annotation.
  public static JsonPatch unverified(
      NodeView seen, SortedMap<String, HealthVerification> policies) {
    List<PatchOperation> operations = new ArrayList<>();
    operations.add(new PatchOperation.Test(JsonPatch.pointer("metadata", "uid"), seen.uid()));
    unverified(seen, policies, false, operations, operations);
    return new JsonPatch(operations);
  }

  /// The patch that ends a cordon that was left for a quarantine. It fails if the Node has changed.
  public static JsonPatch releaseLeftCordon(NodeView live) {
    List<PatchOperation> operations = new ArrayList<>();
    operations.add(
        new PatchOperation.Test(
            JsonPatch.pointer("metadata", "resourceVersion"), live.resourceVersion()));
    operations.add(new PatchOperation.Remove(UNCORDON_OWED));
    if (live.unschedulable()) {
      operations.add(new PatchOperation.Remove(UNSCHEDULABLE));
    }
    return new JsonPatch(operations);
  }

  private static JsonPatch patch(PatchNode action, boolean unannotated) {
    NodeView seen = action.seen();
    RawNodeRecord before = RawNodeRecord.of(seen.record(action.nodeWright()));
    RawNodeRecord after = RawNodeRecord.of(seen.record(action.nodeWright()));
    action.edits().forEach(edit -> apply(edit, seen.record(action.nodeWright()), after));

    List<PatchOperation> tests = new ArrayList<>();
    List<PatchOperation> changes = new ArrayList<>();
    tests.add(new PatchOperation.Test(JsonPatch.pointer("metadata", "uid"), seen.uid()));
    if (restsOnAbsentKeys(action)) {
      tests.add(
          new PatchOperation.Test(
              JsonPatch.pointer("metadata", "resourceVersion"), seen.resourceVersion()));
    }
    if (unannotated) {
      addMap(ANNOTATIONS, tests, changes);
    }
    action.edits().forEach(edit -> addSharedEdits(edit, action, unannotated, tests, changes));
    for (NodeEdit.Key key : NodeEdit.Key.values()) {
      String old = before.text(key);
      String wanted = after.text(key);
      boolean label = key == NodeEdit.Key.STATUS_LABEL;
      boolean changed = !old.equals(wanted);
      boolean mapMade = label ? changed && seen.labels().isEmpty() : unannotated;
      String path =
          JsonPatch.pointer(
              "metadata",
              label ? LABELS : ANNOTATIONS,
              RawNodeRecord.name(key, action.nodeWright()));
      if (label && mapMade) {
        addMap(LABELS, tests, changes);
      }
      if (!mapMade && (changed || key == NodeEdit.Key.STATE)) {
        tests.add(test(path, old));
      }
      if (changed) {
        changes.add(change(path, old, wanted));
      }
    }
    for (NodeEdit edit : action.edits()) {
      if (edit instanceof NodeEdit.Relabel relabel) {
        LabelPatches.add(relabel, seen, tests, changes);
      }
    }
    if (changes.size() == (unannotated ? 1 : 0)) {
      return new JsonPatch(List.of());
    }
    tests.addAll(changes);
    return new JsonPatch(tests);
  }

  /// Whether the patch releases a cordon or allows scale-down. Both are safe only if no other
  /// NodeWright has added a cordon annotation, so such a patch tests the node's resourceVersion.
  /// The caller must supply the latest resourceVersion, because a heartbeat changes it without
  /// updating the cached view.
  public static boolean restsOnAbsentKeys(PatchNode action) {
    return action.edits().stream()
        .anyMatch(
            edit ->
                edit instanceof NodeEdit.ReleaseCordon || edit instanceof NodeEdit.AllowScaleDown);
  }

  /// Adds the operations for edits outside the NodeWright's own keys, such as cordons and taints.
  private static void addSharedEdits(
      NodeEdit edit,
      PatchNode action,
      boolean unannotated,
      List<PatchOperation> tests,
      List<PatchOperation> changes) {
    NodeView seen = action.seen();
    switch (edit) {
      case NodeEdit.PutPendingTaint(boolean present) ->
          TaintPatches.pending(action, present, tests, changes);
      case NodeEdit.Cordon _ -> cordon(seen, tests, changes);
      case NodeEdit.PreventScaleDown _ ->
          ScaleDownGuards.add(seen.marks().scaleDown(), unannotated, tests, changes);
      case NodeEdit.AllowScaleDown _ -> ScaleDownGuards.remove(seen.marks().scaleDown(), changes);
      case NodeEdit.PutDisruption(var record) ->
          DisruptionAnnotation.patch(seen, record, unannotated, tests, changes);
      case NodeEdit.ReleaseCordon(boolean uncordon) -> {
        if (uncordon && seen.unschedulable()) {
          tests.add(new PatchOperation.TestOn(UNSCHEDULABLE));
          changes.add(new PatchOperation.Remove(UNSCHEDULABLE));
        } else if (!uncordon
            && seen.marks().quarantined()
            && CordonRelease.of(seen.cordon(action.nodeWright()))
                instanceof CordonRelease.Uncordon) {
          changes.add(
              new PatchOperation.Add(UNCORDON_OWED, Keys.TRUE)); // the cordon has no other owner
        }
      }
      case NodeEdit.UnmarkPersistentCordon _ -> {
        tests.add(new PatchOperation.TestAbsent(UNSCHEDULABLE));
        changes.add(
            new PatchOperation.Remove(
                JsonPatch.pointer("metadata", ANNOTATIONS, Keys.RUNTIME_REQUIRED_CORDON)));
      }
      case NodeEdit.PlacePersistentCordon _ -> {
        cordon(seen, tests, changes);
        changes.add(
            new PatchOperation.Add(
                JsonPatch.pointer("metadata", ANNOTATIONS, Keys.RUNTIME_REQUIRED_CORDON),
                Keys.TRUE));
      }
      case NodeEdit.RemoveTaints(var taints) -> TaintPatches.remove(taints, seen, tests, changes);
      case NodeEdit.PutPendingHealthChecks(var policies) ->
          unverified(seen, policies, unannotated, tests, changes);
      case NodeEdit.Relabel _,
          NodeEdit.PutRebooted _,
          NodeEdit.PutPackageRecordBackup _,
          NodeEdit.PutRolloutRecord _,
          NodeEdit.PutRecords _,
          NodeEdit.PutStatus _,
          NodeEdit.PutVersion _,
          NodeEdit.PutDrainStart _,
          NodeEdit.PutDrainBlocked _,
          NodeEdit.Remove _ -> {}
    }
  }

  private static void unverified(
      NodeView seen,
      SortedMap<String, HealthVerification> policies,
      boolean unannotated,
      List<PatchOperation> tests,
      List<PatchOperation> changes) {
    String path = JsonPatch.pointer("metadata", ANNOTATIONS, Keys.UNVERIFIED);
    String old = seen.marks().unverified().text();
    if (!unannotated) {
      tests.add(test(path, old));
    }
    changes.add(change(path, old, PendingHealthChecksAnnotation.write(policies)));
  }

  private static void cordon(
      NodeView seen, List<PatchOperation> tests, List<PatchOperation> changes) {
    if (seen.unschedulable()) {
      tests.add(new PatchOperation.TestOn(UNSCHEDULABLE));
    } else {
      tests.add(new PatchOperation.TestAbsent(UNSCHEDULABLE)); // the API server omits `false`
      changes.add(new PatchOperation.SwitchOn(UNSCHEDULABLE));
    }
  }

  static void addMap(String map, List<PatchOperation> tests, List<PatchOperation> changes) {
    String path = JsonPatch.pointer("metadata", map);
    if (changes.contains(new PatchOperation.AddMap(path))) {
      return;
    }
    tests.add(new PatchOperation.TestAbsent(path));
    changes.add(new PatchOperation.AddMap(path));
  }

  static PatchOperation test(String path, String old) {
    return old.equals(NodeRecord.ABSENT)
        ? new PatchOperation.TestAbsent(path)
        : new PatchOperation.Test(path, old);
  }

  static PatchOperation change(String path, String old, String wanted) {
    if (wanted.equals(NodeRecord.ABSENT)) {
      return new PatchOperation.Remove(path);
    }
    return old.equals(NodeRecord.ABSENT)
        ? new PatchOperation.Add(path, wanted)
        : new PatchOperation.Replace(path, wanted);
  }

  private static void apply(NodeEdit edit, NodeRecord seen, RawNodeRecord after) {
    switch (edit) {
      case NodeEdit.PutRecords records -> after.put(NodeEdit.Key.STATE, merged(records, seen));
      case NodeEdit.PutStatus(var status) -> {
        after.put(NodeEdit.Key.STATUS, status.word());
        after.put(NodeEdit.Key.STATUS_LABEL, status.word());
      }
      case NodeEdit.PutVersion(String version) -> after.put(NodeEdit.Key.VERSION, version);
      case NodeEdit.Cordon _ -> {
        if (!seen.cordons()) {
          after.put(NodeEdit.Key.CORDON, Keys.TRUE);
        }
      }
      case NodeEdit.ReleaseCordon _ -> after.put(NodeEdit.Key.CORDON, NodeRecord.ABSENT);
      case NodeEdit.PutDrainStart(var start) ->
          after.put(NodeEdit.Key.DRAIN_START, DrainStart.write(start));
      case NodeEdit.PutDrainBlocked(var blockers) ->
          after.put(NodeEdit.Key.DRAIN_BLOCKED, DrainBlockers.write(blockers));
      case NodeEdit.PutRebooted(String resourceId) -> after.put(NodeEdit.Key.REBOOTED, resourceId);
      case NodeEdit.PutPackageRecordBackup(var state) ->
          after.put(NodeEdit.Key.MANAGED, NodeStates.write(state));
      case NodeEdit.PutRolloutRecord(var rollout) ->
          after.put(
              NodeEdit.Key.ROLLOUT,
              rollout.equals(RolloutRecord.NONE)
                  ? NodeRecord.ABSENT
                  : RolloutAnnotation.write(rollout));
      case NodeEdit.Relabel _,
          NodeEdit.PutPendingHealthChecks _,
          NodeEdit.UnmarkPersistentCordon _,
          NodeEdit.PlacePersistentCordon _,
          NodeEdit.PreventScaleDown _,
          NodeEdit.AllowScaleDown _,
          NodeEdit.PutDisruption _,
          NodeEdit.PutPendingTaint _,
          NodeEdit.RemoveTaints _ -> {}
      case NodeEdit.Remove(var keys) -> keys.forEach(key -> after.put(key, NodeRecord.ABSENT));
    }
  }

  /// The observed package state with the edit applied, serialized.
  private static String merged(NodeEdit.PutRecords edit, NodeRecord seen) {
    SortedMap<PackageRef, PackageRecord> entries =
        switch (seen.state()) {
          case NodeState.Known known -> new TreeMap<>(known.entries());
          case NodeState.Unreadable(String problem) ->
              throw new IllegalStateException("a change to an unreadable record: " + problem);
        };
    entries.keySet().removeAll(edit.remove());
    entries.putAll(edit.put());
    return NodeStates.write(new NodeState.Known(entries));
  }
}
