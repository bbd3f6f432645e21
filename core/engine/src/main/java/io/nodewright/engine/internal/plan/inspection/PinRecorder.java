package io.nodewright.engine.internal.plan.inspection;

import io.nodewright.engine.inspection.PackageInspections;
import io.nodewright.engine.inspection.Repairs;
import io.nodewright.engine.inspection.UpdateReport;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.Rechecks;
import io.nodewright.engine.internal.facts.RoundPins;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageSpec;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Stores the pin that a node uses or, as the first of its round, reports.
public final class PinRecorder {
  private PinRecorder() {}

  /// Call after the repair counts are updated.
  public static void run(NodeContext node, NodePlanBuilder work, RoundPins pins) {
    for (PackageSpec spec : node.packages().values()) {
      PackageInspections stored = work.inspections(spec.ref());
      if (!stored.equals(node.inspections(spec)) || work.startsStage()) {
        SortedMap<String, String> kept = new TreeMap<>(stored.pins());
        kept.keySet()
            .removeIf(id -> RoundPins.isOfRollout(id) && node.context().revision().complete());
        if (withdraws(node, work, spec)) {
          kept.replaceAll((_, _) -> UpdateReport.NOTHING);
        }
        work.put(spec.ref(), stored.toBuilder().pins(kept).build());
        pins.id(node, spec)
            .filter(id -> !kept.containsKey(id))
            .ifPresent(id -> add(node, work, spec, id, pins));
      }
    }
  }

  /// No other node may get what has made this one unhealthy, or what a person has run it again for.
  private static boolean withdraws(NodeContext node, NodePlanBuilder work, PackageSpec spec) {
    PackageRecord before = node.entries().get(spec.ref());
    if (spec.inspection().repairDue()) {
      return work.inspections(spec.ref()).repairs().running() && node.health().unhealthy();
    }
    return node.context().revision().complete()
        && !Rechecks.repairing(node, spec)
        && (before == null || before.state().open());
  }

  private static void add(
      NodeContext node, NodePlanBuilder work, PackageSpec spec, String id, RoundPins pins) {
    PackageInspections stored = work.inspections(spec.ref());
    Optional<String> reported =
        stored.result(Inspection.STILL_NEEDS_INTERRUPT, spec).updates().pin();
    boolean begun = !Objects.equals(work.entries().get(spec.ref()), node.entries().get(spec.ref()));
    if (reported.isPresent() || begun) {
      pins.of(node, spec)
          .or(() -> reported)
          .ifPresent(pin -> work.put(spec.ref(), with(stored, id, pin)));
    }
  }

  /// A node that always has more updates is never clean, so other versions restart its repair
  /// count.
  private static PackageInspections with(PackageInspections stored, String id, String pin) {
    Repairs repairs = stored.repairs();
    boolean progress = !pin.equals(UpdateReport.NOTHING) && !stored.pins().containsValue(pin);
    SortedMap<String, String> all = new TreeMap<>(stored.pins());
    all.keySet().removeIf(other -> RoundPins.isOfRollout(other) == RoundPins.isOfRollout(id));
    all.put(id, pin);
    return stored.toBuilder()
        .pins(all)
        .repairs(
            progress ? new Repairs(0, repairs.running(), repairs.last(), repairs.round()) : repairs)
        .build();
  }
}
