package io.nodewright.engine;

import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.drain.DrainBlocker;
import io.nodewright.engine.drain.DrainStart;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.ParsedAnnotation;
import io.nodewright.engine.snapshot.RolloutRecord;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Applies edits to a NodeWright's annotations and labels on a node, as a patch and the next read
/// would.
final class TestRecords {

  private final Map<NodeEdit.Key, String> texts = new EnumMap<>(NodeEdit.Key.class);
  private NodeState state;
  private NodeState managed;
  private RolloutRecord rollout;
  private List<DrainBlocker> blockers;

  private TestRecords(NodeRecord record) {
    texts.put(NodeEdit.Key.STATE, record.stateText());
    texts.put(NodeEdit.Key.STATUS, record.statusText());
    texts.put(NodeEdit.Key.STATUS_LABEL, record.statusLabel());
    texts.put(NodeEdit.Key.VERSION, record.versionText());
    texts.put(NodeEdit.Key.CORDON, record.cordonText());
    texts.put(NodeEdit.Key.DRAIN_START, record.drainStartText());
    texts.put(NodeEdit.Key.DRAIN_BLOCKED, record.drainBlockedText());
    texts.put(NodeEdit.Key.REBOOTED, record.rebootedText());
    texts.put(NodeEdit.Key.MANAGED, record.managed().text());
    texts.put(NodeEdit.Key.ROLLOUT, record.rollout().text());
    state = record.state();
    managed = record.managed().value();
    rollout = record.rollout().value();
    blockers = record.drainBlocked();
  }

  static NodeRecord edited(NodeRecord record, NodeEdit edit) {
    TestRecords draft = new TestRecords(record);
    draft.apply(edit);
    return draft.build();
  }

  static NodeRecord withState(NodeRecord record, NodeState state) {
    TestRecords draft = new TestRecords(record);
    draft.put(state);
    return draft.build();
  }

  private void apply(NodeEdit edit) {
    switch (edit) {
      case NodeEdit.PutRecords(var put, var remove) -> {
        SortedMap<PackageRef, PackageRecord> entries = new TreeMap<>(NodeState.entriesOf(state));
        entries.keySet().removeAll(remove);
        entries.putAll(put);
        put(new NodeState.Known(entries));
      }
      case NodeEdit.PutStatus(var status) -> {
        texts.put(NodeEdit.Key.STATUS, status.word());
        texts.put(NodeEdit.Key.STATUS_LABEL, status.word());
      }
      case NodeEdit.PutPackageRecordBackup(var wanted) -> {
        managed = wanted;
        texts.put(NodeEdit.Key.MANAGED, wanted.toString());
      }
      case NodeEdit.PutRolloutRecord(var wanted) -> {
        rollout = wanted;
        texts.put(
            NodeEdit.Key.ROLLOUT,
            wanted.equals(RolloutRecord.NONE) ? NodeRecord.ABSENT : wanted.toString());
      }
      case NodeEdit.PutDrainBlocked(var wanted) -> {
        blockers = wanted;
        texts.put(NodeEdit.Key.DRAIN_BLOCKED, wanted.toString());
      }
      case NodeEdit.PutVersion(var version) -> texts.put(NodeEdit.Key.VERSION, version);
      case NodeEdit.PutDrainStart(var start) ->
          texts.put(NodeEdit.Key.DRAIN_START, DrainStart.write(start));
      case NodeEdit.PutRebooted(var mark) -> texts.put(NodeEdit.Key.REBOOTED, mark);
      case NodeEdit.Cordon _ -> texts.put(NodeEdit.Key.CORDON, "true");
      case NodeEdit.ReleaseCordon _ -> texts.put(NodeEdit.Key.CORDON, NodeRecord.ABSENT);
      case NodeEdit.Remove(var keys) -> keys.forEach(key -> texts.put(key, NodeRecord.ABSENT));
      case NodeEdit.Relabel _,
          NodeEdit.UnmarkPersistentCordon _,
          NodeEdit.PlacePersistentCordon _,
          NodeEdit.PreventScaleDown _,
          NodeEdit.AllowScaleDown _,
          NodeEdit.PutDisruption _,
          NodeEdit.PutPendingHealthChecks _,
          NodeEdit.PutPendingTaint _,
          NodeEdit.RemoveTaints _ -> {}
    }
  }

  private void put(NodeState wanted) {
    state = wanted;
    texts.put(NodeEdit.Key.STATE, wanted.toString());
  }

  private NodeRecord build() {
    return new NodeRecord(
        valueOf(NodeEdit.Key.STATE, state, NodeState.EMPTY),
        text(NodeEdit.Key.STATE),
        text(NodeEdit.Key.STATUS),
        text(NodeEdit.Key.STATUS_LABEL),
        text(NodeEdit.Key.VERSION),
        text(NodeEdit.Key.CORDON),
        text(NodeEdit.Key.DRAIN_START),
        text(NodeEdit.Key.DRAIN_BLOCKED),
        text(NodeEdit.Key.REBOOTED),
        valueOf(NodeEdit.Key.DRAIN_BLOCKED, blockers, List.of()),
        new ParsedAnnotation<>(
            text(NodeEdit.Key.MANAGED), valueOf(NodeEdit.Key.MANAGED, managed, NodeState.EMPTY)),
        new ParsedAnnotation<>(
            text(NodeEdit.Key.ROLLOUT),
            valueOf(NodeEdit.Key.ROLLOUT, rollout, RolloutRecord.NONE)));
  }

  private <T> T valueOf(NodeEdit.Key key, T value, T absent) {
    return text(key).equals(NodeRecord.ABSENT) ? absent : value;
  }

  private String text(NodeEdit.Key key) {
    return texts.getOrDefault(key, NodeRecord.ABSENT);
  }
}
