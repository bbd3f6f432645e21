package io.nodewright.engine.internal.plan.stage;

import io.nodewright.engine.action.StageJob;
import io.nodewright.engine.action.StageJobBuilder;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.facts.RoundPins;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;

/// Collects what a stage's Job is built from.
final class StageJobInputs {
  private StageJobInputs() {}

  static StageJob of(
      NodeContext node, PackageSpec spec, PackageRecord record, int nodeOrder, RoundPins pins) {
    ReconcileContext context = node.context();
    PackageSpec wanted = context.packages().getOrDefault(spec.name(), spec);
    JobKey key = new JobKey(context.name(), spec.ref(), record.stage(), node.name());
    return StageJobBuilder.builder()
        .key(key)
        .nodeWrightUid(context.view().uid())
        .generation(context.view().generation())
        .spec(PodRejections.withRequests(node, spec, key))
        .nodeOrder(nodeOrder)
        .timeout(spec.stageTimeout().or(context.settings().stageTimeout()))
        .backoffLimit(context.settings().backoffLimit())
        .additionalTolerations(context.view().spec().additionalTolerations())
        .configKeys(context.deliveredKeys(spec))
        .heldConfig(
            !spec.checksum().equals(wanted.checksum()) || context.view().rollback().automatic())
        .ignoreMarkers(ignoresMarkers(spec, record) || node.inspections(spec).drifted())
        .rollback(context.view().rollback().active() || spec.undo() != PackageSpec.Undo.NONE)
        .pulledImages(node.inspections(spec).pulledImages())
        .pin(pins.of(node, spec).orElse(""))
        .build();
  }

  /// Whether the agent must rerun steps that it has marked as done on the host. An older agent (see
  /// `agentImageOverride`) keeps those markers even after an uninstall or a version change.
  private static boolean ignoresMarkers(PackageSpec spec, PackageRecord record) {
    return !spec.agentImageOverride().isEmpty()
        && record.sequence() > 0
        && (record.stage() == Stage.APPLY || record.stage() == Stage.POST_INTERRUPT);
  }
}
