package io.nodewright.engine.snapshot;

import io.nodewright.engine.maintenance.HealthVerification;
import io.nodewright.engine.names.ByName;
import java.util.List;
import java.util.SortedMap;

/// Who owns a node's cordon, runtime-required taint and autoscaler annotations, and which health
/// checks the node has yet to pass.
///
/// @param cordonClaims other field managers that own `spec.unschedulable`, sorted
/// @param ownTaint whether the operator added the current runtime-required taint
/// @param scaleDown the autoscalers' do-not-remove annotations
/// @param unverified the annotation `unverified`: the health checks and soak time that the node has
///   yet to pass, keyed by MaintenancePolicy name
/// @param doNotRepair whether the node has the annotation `karpenter.sh/do-not-repair`
/// @param quarantined whether NVSentinel relies on the cordon
/// @param uncordonOwed whether a deleted NodeWright has left its cordon until the quarantine ends
public record NodeMarks(
    List<String> cordonClaims,
    boolean ownTaint,
    ScaleDown scaleDown,
    ParsedAnnotation<SortedMap<String, HealthVerification>> unverified,
    ParsedAnnotation<DisruptionRecord> disruption,
    boolean doNotRepair,
    boolean quarantined,
    boolean uncordonOwed) {

  /// The value for a node that has no quarantine.
  public NodeMarks(
      List<String> cordonClaims,
      boolean ownTaint,
      ScaleDown scaleDown,
      ParsedAnnotation<SortedMap<String, HealthVerification>> unverified,
      ParsedAnnotation<DisruptionRecord> disruption,
      boolean doNotRepair) {
    this(cordonClaims, ownTaint, scaleDown, unverified, disruption, doNotRepair, false, false);
  }

  /// The value for a node without a [DisruptionRecord].
  public NodeMarks(
      List<String> cordonClaims,
      boolean ownTaint,
      ScaleDown scaleDown,
      ParsedAnnotation<SortedMap<String, HealthVerification>> unverified) {
    this(
        cordonClaims,
        ownTaint,
        scaleDown,
        unverified,
        new ParsedAnnotation<>(NodeRecord.ABSENT, DisruptionRecord.NONE),
        false);
  }

  /// The value for a node without pending health checks.
  public NodeMarks(List<String> cordonClaims, boolean ownTaint, ScaleDown scaleDown) {
    this(
        cordonClaims,
        ownTaint,
        scaleDown,
        new ParsedAnnotation<>(NodeRecord.ABSENT, ByName.empty()));
  }

  public static final NodeMarks NONE = new NodeMarks(List.of(), false, ScaleDown.NONE);

  public NodeMarks {
    cordonClaims = List.copyOf(cordonClaims);
  }

  /// The annotations that keep autoscalers from removing a node.
  ///
  /// @param ours whether the node has the annotation that lists the keys the operator added
  /// @param added keys that the operator added and that are unchanged since
  /// @param foreign keys that someone else set
  public record ScaleDown(boolean ours, List<String> added, List<String> foreign) {
    /// The value for a node without such annotations.
    public static final ScaleDown NONE = new ScaleDown(false, List.of(), List.of());

    public ScaleDown {
      added = List.copyOf(added);
      foreign = List.copyOf(foreign);
    }
  }
}
