package io.nodewright.engine.internal.facts;

import io.nodewright.engine.inspection.InspectionResult;
import io.nodewright.engine.inspection.Repairs;
import io.nodewright.engine.internal.shared.NodeCordon;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.PackageProgress;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.names.Fingerprint;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/// Which of a node's packages can be checked for drift, and when.
public final class Rechecks {
  private final NodeContext node;
  private final SortedMap<String, Instant> schedule = new TreeMap<>();

  Rechecks(NodeContext node) {
    this.node = node;
  }

  /// The node's scheduled and requested rechecks, due or not. There are none in the middle of a
  /// change, when a check could fail without any drift.
  public static List<PendingInspection> of(NodeContext node) {
    List<PendingInspection> all = new ArrayList<>();
    for (PackageSpec spec : node.packages().values()) {
      if ((spec.inspection().rechecks() || node.inspections(spec).requested() != 0)
          && installed(node, spec)) {
        all.add(new PendingInspection(node, Inspection.RECHECK, spec, stages(node, spec)));
      }
    }
    return all.isEmpty() || idle(node) ? all : List.of();
  }

  /// Whether the package has completed on the node, even if a repair is due.
  public static boolean installed(NodeContext node, PackageSpec spec) {
    return spec.inspection().repairDue()
        ? !Objects.requireNonNull(node.entries().get(spec.ref())).configOutdated(spec)
        : !node.context().uninstalls(spec) && PackageProgress.done(spec, node.entries(), List.of());
  }

  private static boolean idle(NodeContext node) {
    return !node.context().view().deleting()
        && !NodeCordon.neededByAny(node.node())
        && (node.settled() || allInstalled(node));
  }

  /// Whether the node has nothing left to run, except for repairs that are due.
  public static boolean allInstalled(NodeContext node) {
    return node.packages().values().stream()
        .allMatch(
            spec -> installed(node, spec) || !PackageProgress.active(spec, node.entries(), false));
  }

  /// The stages whose checks a recheck runs. `post-interrupt` is included if the package has an
  /// `interrupt`, even one that the host did not need. With only `configInterrupts`, it is included
  /// after an interrupt or a repair.
  private static List<Stage> stages(NodeContext node, PackageSpec spec) {
    boolean repaired = !node.inspections(spec).repairs().equals(Repairs.NONE);
    return Objects.requireNonNull(node.entries().get(spec.ref())).stage() == Stage.POST_INTERRUPT
            || spec.interrupt() instanceof Interrupt.Of
            || (repaired && !spec.interrupting(spec.configMap().keySet()).isEmpty())
        ? List.of(Stage.APPLY, Stage.CONFIG, Stage.POST_INTERRUPT)
        : List.of(Stage.APPLY, Stage.CONFIG);
  }

  /// When the package's next scheduled check is due. Each node has a fixed offset within the
  /// interval, so the checks stay spread out without a stored schedule.
  public Instant nextAt(PackageSpec spec) {
    return schedule.computeIfAbsent(spec.name(), _ -> computeNextAt(spec));
  }

  private Instant computeNextAt(PackageSpec spec) {
    InspectionResult last = node.inspections(spec).result(Inspection.RECHECK, spec);
    long after =
        (last.present() ? last.at() : node.rollout().history().last().updated()).getEpochSecond();
    long every = spec.inspection().recheckEvery().toSeconds();
    Fingerprint hash = new Fingerprint();
    hash.add(node.name());
    hash.add(node.context().name());
    long offset = Long.remainderUnsigned(HexFormat.fromHexDigitsToLong(hash.hex()), every);
    return Instant.ofEpochSecond(after + every - Math.floorMod(after - offset, every));
  }

  /// Whether a repair of the package is running on the node, or is waiting to start.
  public static boolean repairing(NodeContext node, PackageSpec spec) {
    return spec.inspection().repairDue() || node.inspections(spec).repairs().running();
  }
}
