package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.engine.inspection.InspectionOutcome;
import io.nodewright.engine.inspection.NodeInspections;
import io.nodewright.engine.inspection.PackageInspections;
import io.nodewright.engine.inspection.Repairs;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.node.Host;
import io.nodewright.simulation.node.InspectionPod;
import io.nodewright.simulation.scenario.Disturbance;
import io.nodewright.simulation.scenario.Scenario;
import io.nodewright.simulation.scenario.UserAction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/// Invariant `V-drift`: at the end of a run, the reported drift of each package with `recheck`
/// matches its hosts, `onDrift: Repair` has undone every manual edit, and no `kubectl nodewright
/// verify` request is pending.
public final class DriftCheck {

  public static final String ID = "V-drift";

  private final ClusterState state;
  private final Function<String, Optional<Host>> hosts;
  private final Scenario scenario;

  public DriftCheck(ClusterState state, Function<String, Optional<Host>> hosts, Scenario scenario) {
    this.state = state;
    this.hosts = hosts;
    this.scenario = scenario;
  }

  /// Describes the first violation; empty if there is none.
  public Optional<String> missing() {
    for (NodeWrightView view : state.nodeWrights().values()) {
      for (Node node : state.selected(view)) {
        String name = node.getMetadata().getName();
        NodeInspections reported = ClusterState.rollout(node, view.name()).inspections();
        for (PackageSpec spec : view.spec().packages().values()) {
          String problem = problem(view, spec, name, reported.of(spec.ref()));
          if (!problem.isEmpty()) {
            return Optional.of(
                "%s of %s on %s %s".formatted(spec.ref(), view.name(), name, problem));
          }
        }
      }
    }
    return Optional.empty();
  }

  private String problem(
      NodeWrightView view, PackageSpec spec, String node, PackageInspections reported) {
    if (reported.requested() != 0) {
      return "has a pending request";
    }
    Host host = hosts.apply(node).orElse(null);
    if (host == null
        || !spec.inspection().rechecks()
        || ClusterState.uninstallRequested(view, spec)) {
      return "";
    }
    InspectionOutcome actual = actual(view, spec, host);
    InspectionOutcome outcome = reported.latest(Inspection.RECHECK).outcome();
    if (outcome != actual) {
      return "is %s, but reported as %s".formatted(actual.word(), outcome.word());
    }
    if (actual != InspectionOutcome.DRIFTED) {
      return "";
    }
    if (view.status().trueCondition("Drifted").isEmpty()) {
      return "has drifted, but the condition is not true";
    }
    var edit = new UserAction.EditHost(node, view.name(), spec.name());
    long edits =
        scenario.disturbances().stream()
            .filter(
                each ->
                    each instanceof Disturbance.TimedAction timed && timed.action().equals(edit))
            .count();
    return spec.inspection().repairs() && !(edits > Repairs.LIMIT && reported.repairs().exhausted())
        ? "is not repaired"
        : "";
  }

  private static InspectionOutcome actual(NodeWrightView view, PackageSpec spec, Host host) {
    if (spec.agentImageOverride().equals(InspectionPod.EARLIER_AGENT)) {
      return InspectionOutcome.UNKNOWN;
    }
    String version = spec.ref().version();
    return host.drifted(
            new Host.PackageInstallKey(view.name(), spec.name()),
            new Host.InstalledFiles(version, spec.configMap(), version))
        ? InspectionOutcome.DRIFTED
        : InspectionOutcome.CLEAN;
  }

  /// Whether the node reports drift whose repair has yet to start.
  static boolean awaitsRepair(NodeWrightView view, Node node) {
    return view.spec().packages().values().stream()
        .filter(spec -> spec.inspection().repairs() && !ClusterState.uninstallRequested(view, spec))
        .anyMatch(
            spec ->
                ClusterState.rollout(node, view.name()).inspections().of(spec.ref()).repairable());
  }

  static boolean onlyRepairs(ClusterState state, NodeWrightView view, Node node) {
    return doneExcept(state, view, node, each -> each.repairable() || each.repairs().running());
  }

  static boolean awaitsUpdates(ClusterState state, NodeWrightView view, Node node) {
    return doneExcept(
        state,
        view,
        node,
        each -> each.repairable() && each.latest(Inspection.RECHECK).updates().present());
  }

  private static boolean doneExcept(
      ClusterState state, NodeWrightView view, Node node, Predicate<PackageInspections> repair) {
    List<PackageSpec> others = new ArrayList<>(view.spec().packages().values());
    return others.removeIf(
            spec ->
                spec.inspection().repairs()
                    && repair.test(
                        ClusterState.rollout(node, view.name()).inspections().of(spec.ref())))
        && others.stream()
            .allMatch(
                spec ->
                    ClusterState.uninstallRequested(view, spec)
                        || ClusterState.done(spec, state.entries(node, view.name())));
  }
}
