package io.nodewright.engine.internal.index;

import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.snapshot.DrainRecord;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView.NodeConditions;

/// The part of a node's stored state that planning depends on, shared by all nodes with equal
/// state.
///
/// @param number of the look among those of its NodeWright, from 0
/// @param record of the first node that was seen with it
/// @param conditions of the same node; when they changed is not compared
public record NodeSignature(int number, NodeRecord record, NodeConditions conditions) {

  /// Whether such a node looks like this. Equal texts were read to equal records, and mostly to the
  /// same one.
  @SuppressWarnings("ReferenceEquality") // one that is another object is compared
  public boolean of(NodeRecord other, NodeConditions its) {
    return conditions.present() == its.present()
        && conditions.notReady() == its.notReady()
        && conditions.erroring() == its.erroring()
        && (record == other || sameTexts(other));
  }

  private boolean sameTexts(NodeRecord other) {
    return record.statusText().equals(other.statusText())
        && record.statusLabel().equals(other.statusLabel())
        && record.versionText().equals(other.versionText())
        && record.cordonText().equals(other.cordonText())
        && record.drainStartText().equals(other.drainStartText())
        && record.drainBlockedText().equals(other.drainBlockedText())
        && record.rebootedText().equals(other.rebootedText())
        && record.stateText().equals(other.stateText())
        && record.managed().text().equals(other.managed().text())
        && record.rollout().value().disrupting() == other.rollout().value().disrupting()
        && record.rollout().value().orderKept() == other.rollout().value().orderKept()
        && record.rollout().value().drain().equals(other.rollout().value().drain())
        && record.rollout().value().bootId().isEmpty()
            == other.rollout().value().bootId().isEmpty();
  }

  /// Whether the node's record can be read and tells of no cordon, drain or reboot.
  public boolean ordinary() {
    return record.state() instanceof NodeState.Known
        && !record.cordons()
        && !record.rollout().value().disrupting()
        && !record.rollout().value().orderKept()
        && record.rollout().value().drain().equals(DrainRecord.NONE)
        && record.drainStartText().equals(NodeRecord.ABSENT)
        && record.drainBlockedText().equals(NodeRecord.ABSENT)
        && record.rebootedText().equals(NodeRecord.ABSENT);
  }
}
