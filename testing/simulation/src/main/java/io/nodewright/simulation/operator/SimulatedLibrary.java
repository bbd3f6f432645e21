package io.nodewright.simulation.operator;

import io.nodewright.controller.reconcile.Planner;
import io.nodewright.engine.Decision;
import io.nodewright.engine.DecisionCache;
import io.nodewright.engine.lifecycle.InspectionSettings;
import io.nodewright.engine.lifecycle.KnownSteps;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeWrightSpec;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.node.InspectionPod;
import io.nodewright.simulation.node.LibraryMark;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;

/// Tells the engine what it would know of a library package: which packages judge their uninstall,
/// and which have the [LibraryMark].
record SimulatedLibrary(Planner engine) implements Planner {

  @Override
  public Decision decide(
      FleetSnapshot snapshot, String nodeWright, Instant now, DecisionCache cache, int maxStarts) {
    FleetSnapshot seen = snapshot;
    for (NodeWrightView view : snapshot.nodeWrights().values()) {
      if (view.spec().packages().values().stream()
          .anyMatch(each -> judgesUninstall(each) || LibraryMark.on(each))) {
        SortedMap<String, NodeWrightView> views = new TreeMap<>(seen.nodeWrights());
        views.put(view.name(), view.toBuilder().spec(withSchemas(view.spec())).build());
        seen = seen.toBuilder().nodeWrights(views).build();
      }
    }
    return engine.decide(seen, nodeWright, now, cache, maxStarts);
  }

  private static NodeWrightSpec withSchemas(NodeWrightSpec spec) {
    SortedMap<String, PackageSpec> packages = new TreeMap<>();
    for (PackageSpec each : spec.packages().values()) {
      boolean known = LibraryMark.on(each) && each.agentImageOverride().isEmpty();
      InspectionSettings settings =
          each.inspection()
              .withOptionalUninstallInterrupt(judgesUninstall(each))
              .with(new KnownSteps(known, known, known));
      packages.put(each.name(), each.toBuilder().inspection(settings).build());
    }
    return spec.toBuilder().packages(packages).build();
  }

  private static boolean judgesUninstall(PackageSpec spec) {
    return spec.inspection().optionalInterrupt()
        && spec.env().stream()
            .anyMatch(each -> each.definition().contains(InspectionPod.JUDGES_UNINSTALL));
  }
}
