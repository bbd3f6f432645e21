package io.nodewright.engine.snapshot;

import io.nodewright.engine.drain.DrainBlocker;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/// One NodeWright's annotations and labels on a node. The raw text is kept, so that a patch can
/// test it as a precondition. A missing key has the text [#ABSENT].
///
/// @param state the parsed annotation `nodeState_<name>`
/// @param statusText the annotation `status_<name>`
/// @param statusLabel the label `status_<name>`
/// @param versionText the annotation `version_<name>`
/// @param cordonText the annotation `cordon_<name>`; only its presence matters
/// @param drainStartText the annotation `drainStart_<name>`
/// @param drainBlockedText the annotation `drainBlocked_<name>`
/// @param rebootedText the annotation `rebooted_<name>`
/// @param drainBlocked parsed from `drainBlockedText`; empty if that is absent or invalid
/// @param managed the annotation `managed_<name>`, a copy of the package records that survives a
///   reset
/// @param rollout the annotation `rollout_<name>`
@RecordBuilder
@RecordBuilder.Options(enableWither = false, interpretNotNulls = true, defaultNotNull = true)
public record NodeRecord(
    NodeState state,
    String stateText,
    String statusText,
    String statusLabel,
    String versionText,
    String cordonText,
    String drainStartText,
    String drainBlockedText,
    String rebootedText,
    List<DrainBlocker> drainBlocked,
    ParsedAnnotation<NodeState> managed,
    ParsedAnnotation<RolloutRecord> rollout) {

  /// A record without `managed_<name>` and `rollout_<name>`.
  public NodeRecord(
      NodeState state,
      String stateText,
      String statusText,
      String statusLabel,
      String versionText,
      String cordonText,
      String drainStartText,
      String drainBlockedText,
      String rebootedText,
      List<DrainBlocker> drainBlocked) {
    this(
        state,
        stateText,
        statusText,
        statusLabel,
        versionText,
        cordonText,
        drainStartText,
        drainBlockedText,
        rebootedText,
        drainBlocked,
        new ParsedAnnotation<>(ABSENT, NodeState.EMPTY),
        new ParsedAnnotation<>(ABSENT, RolloutRecord.NONE));
  }

  public NodeRecord {
    drainBlocked = List.copyOf(drainBlocked);
  }

  /// A record without drain blockers.
  public NodeRecord(
      NodeState state,
      String stateText,
      String statusText,
      String statusLabel,
      String versionText,
      String cordonText,
      String drainStartText,
      String drainBlockedText,
      String rebootedText) {
    this(
        state,
        stateText,
        statusText,
        statusLabel,
        versionText,
        cordonText,
        drainStartText,
        drainBlockedText,
        rebootedText,
        List.of());
  }

  /// The text of a missing key. It cannot clash with a stored value, because annotations contain no
  /// NUL.
  public static final String ABSENT = "\0";

  /// The value for a node without any of the NodeWright's keys.
  public static final NodeRecord NONE =
      new NodeRecord(
          NodeState.EMPTY, ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, ABSENT);

  /// Whether the NodeWright owns the node's cordon, alone or with others.
  public boolean cordons() {
    return !cordonText.equals(ABSENT);
  }

  /// Whether the node has any of the NodeWright's annotations or labels.
  public boolean touched() {
    return !equals(NONE);
  }

  /// The package records in `nodeState_<name>`, including those of earlier versions; none if it is
  /// unreadable.
  public SortedMap<PackageRef, PackageRecord> entries() {
    return NodeState.entriesOf(state);
  }

  /// The package records in `managed_<name>`; none if it is unreadable.
  public SortedMap<PackageRef, PackageRecord> managedEntries() {
    return NodeState.entriesOf(managed.value());
  }

  /// The record of this package version; empty if it has none or the annotation is unreadable.
  public Optional<PackageRecord> entry(PackageRef ref) {
    return switch (state) {
      case NodeState.Known readable -> readable.entry(ref);
      case NodeState.Unreadable _ -> Optional.empty();
    };
  }

  public NodeRecordBuilder toBuilder() {
    return NodeRecordBuilder.builder(this);
  }
}
