package io.nodewright.api.node;

import io.nodewright.api.Keys;
import io.nodewright.api.pod.DrainBlockers;
import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.drain.DrainBlocker;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.ParsedAnnotation;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The raw values of one NodeWright's annotations and status label on a node, from which a
/// [NodeRecord] is parsed.
final class RawNodeRecord {

  private final Map<NodeEdit.Key, String> texts = new EnumMap<>(NodeEdit.Key.class);

  /// The full key of an annotation or label.
  static String name(NodeEdit.Key key, String nodeWright) {
    return switch (key) {
      case STATE -> Keys.nodeState(nodeWright);
      case STATUS, STATUS_LABEL -> Keys.status(nodeWright);
      case VERSION -> Keys.version(nodeWright);
      case CORDON -> Keys.cordon(nodeWright);
      case DRAIN_START -> Keys.drainStart(nodeWright);
      case DRAIN_BLOCKED -> Keys.drainBlocked(nodeWright);
      case REBOOTED -> Keys.rebooted(nodeWright);
      case MANAGED -> Keys.managed(nodeWright);
      case ROLLOUT -> Keys.rollout(nodeWright);
    };
  }

  static RawNodeRecord of(NodeRecord record) {
    RawNodeRecord carried = new RawNodeRecord();
    carried.put(NodeEdit.Key.STATE, record.stateText());
    carried.put(NodeEdit.Key.STATUS, record.statusText());
    carried.put(NodeEdit.Key.STATUS_LABEL, record.statusLabel());
    carried.put(NodeEdit.Key.VERSION, record.versionText());
    carried.put(NodeEdit.Key.CORDON, record.cordonText());
    carried.put(NodeEdit.Key.DRAIN_START, record.drainStartText());
    carried.put(NodeEdit.Key.DRAIN_BLOCKED, record.drainBlockedText());
    carried.put(NodeEdit.Key.REBOOTED, record.rebootedText());
    carried.put(NodeEdit.Key.MANAGED, record.managed().text());
    carried.put(NodeEdit.Key.ROLLOUT, record.rollout().text());
    return carried;
  }

  void put(NodeEdit.Key key, String text) {
    texts.put(key, text);
  }

  /// The value of a key; [NodeRecord#ABSENT] if it is not set.
  String text(NodeEdit.Key key) {
    return Objects.requireNonNullElse(texts.get(key), NodeRecord.ABSENT);
  }

  /// Whether any of the annotations is set.
  boolean annotated() {
    return texts.entrySet().stream()
        .anyMatch(
            each ->
                each.getKey() != NodeEdit.Key.STATUS_LABEL
                    && !each.getValue().equals(NodeRecord.ABSENT));
  }

  private List<DrainBlocker> blockers() {
    String stored = text(NodeEdit.Key.DRAIN_BLOCKED);
    return stored.equals(NodeRecord.ABSENT) ? List.of() : DrainBlockers.read(stored);
  }

  NodeRecord record(NodeValueInterner interner) {
    ParsedAnnotation<NodeState> state = state(NodeEdit.Key.STATE, interner);
    String rollout = text(NodeEdit.Key.ROLLOUT);
    return new NodeRecord(
        state.value(),
        state.text(),
        text(NodeEdit.Key.STATUS),
        text(NodeEdit.Key.STATUS_LABEL),
        text(NodeEdit.Key.VERSION),
        text(NodeEdit.Key.CORDON),
        text(NodeEdit.Key.DRAIN_START),
        text(NodeEdit.Key.DRAIN_BLOCKED),
        text(NodeEdit.Key.REBOOTED),
        blockers(),
        state(NodeEdit.Key.MANAGED, interner),
        rollout.equals(NodeRecord.ABSENT)
            ? NodeRecord.NONE.rollout()
            : new ParsedAnnotation<>(rollout, RolloutAnnotation.read(rollout)));
  }

  private ParsedAnnotation<NodeState> state(NodeEdit.Key key, NodeValueInterner interner) {
    return text(key).equals(NodeRecord.ABSENT)
        ? NodeRecord.NONE.managed()
        : interner.state(text(key));
  }
}
