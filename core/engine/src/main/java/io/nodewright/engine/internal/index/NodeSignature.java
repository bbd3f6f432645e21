package io.nodewright.engine.internal.index;

import io.nodewright.engine.inspection.InspectionResult;
import io.nodewright.engine.inspection.NodeInspections;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.snapshot.DrainRecord;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView.NodeConditions;
import java.util.ArrayList;
import java.util.List;

/// The part of a node's stored state that planning depends on, shared by all nodes with equal
/// state.
///
/// @param number identifies the signature among those of its NodeWright, from 0
/// @param record taken from the first node with this signature
/// @param conditions taken from the same node; transition times are not compared
public record NodeSignature(int number, NodeRecord record, NodeConditions conditions) {

  @SuppressWarnings("ReferenceEquality") // identity is only a fast path
  public boolean matches(NodeRecord other, NodeConditions otherConditions) {
    return conditions.present() == otherConditions.present()
        && conditions.notReady() == otherConditions.notReady()
        && conditions.erroring() == otherConditions.erroring()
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
        && record.rollout().value().history().sameWork(other.rollout().value().history())
        && record.rollout().value().orderKept() == other.rollout().value().orderKept()
        && record.rollout().value().drain().equals(other.rollout().value().drain())
        && record.rollout().value().retries().isEmpty()
            == other.rollout().value().retries().isEmpty()
        && alike(record.rollout().value().inspections(), other.rollout().value().inspections())
        && record.rollout().value().bootId().isEmpty()
            == other.rollout().value().bootId().isEmpty();
  }

  private static boolean alike(NodeInspections one, NodeInspections other) {
    return one.isEmpty() == other.isEmpty()
        && (one.isEmpty() || repairs(one).equals(repairs(other)));
  }

  private record Repair(PackageRef ref, boolean running, String specHash, boolean routine) {}

  private static List<Repair> repairs(NodeInspections inspections) {
    List<Repair> all = new ArrayList<>();
    inspections
        .packages()
        .forEach(
            (ref, each) -> {
              InspectionResult found = each.latest(Inspection.RECHECK);
              if (each.repairable() || each.repairs().running()) {
                all.add(
                    new Repair(
                        ref,
                        each.repairs().running(),
                        found.specHash(),
                        found.updates().present()));
              }
            });
    return all;
  }

  /// Whether the state annotation is readable and no cordon, drain, reboot, inspection or
  /// unfinished work is recorded, so that nodes with this signature can share a plan.
  public boolean shareable() {
    return record.state() instanceof NodeState.Known
        && !record.cordons()
        && !record.rollout().value().disrupting()
        && !record.rollout().value().orderKept()
        && record.rollout().value().retries().isEmpty()
        && record.rollout().value().inspections().isEmpty()
        && !record.rollout().value().history().last().running()
        && record.rollout().value().drain().equals(DrainRecord.NONE)
        && record.drainStartText().equals(NodeRecord.ABSENT)
        && record.drainBlockedText().equals(NodeRecord.ABSENT)
        && record.rebootedText().equals(NodeRecord.ABSENT);
  }
}
