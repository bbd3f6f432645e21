package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.revision.RevisionId;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Invariant `V-rollback`: a rollback starts no stage on a node that has had the earlier revision
/// all along.
final class UntouchedNodesInvariant implements Invariant {
  /// The revision that each node had when its NodeWright was last Ready. An entry is removed when
  /// the node's package records change.
  private final Map<NodeWrightOnNode, String> unchanged = new HashMap<>();

  /// The rechecks whose latest result was drift.
  private final Set<JobKey> drifted = new HashSet<>();

  private record NodeWrightOnNode(String nodeWright, String node) {}

  @Override
  public String id() {
    return "V-rollback";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    InspectionReport.of(context.state(), change).ifPresent(this::inspected);
    if (change.after() instanceof NodeWright stored) {
      NodeWrightView view = context.state().views().nodeWright(stored);
      if (CheckContext.byOperator(change)
          && ReadyConditionInvariant.ready(view)
          && !context.mayBeUnknown(context.state().lastTouched("Node"))) {
        context
            .state()
            .selected(view)
            .forEach(
                node ->
                    unchanged.put(
                        new NodeWrightOnNode(view.name(), node.getMetadata().getName()),
                        view.status().rollout().revisionId()));
      }
    } else if (change.kind() == Kind.NODEWRIGHT
        || (change.kind() == Kind.CONFIG_MAP && !CheckContext.byOperator(change))) {
      unchanged.clear();
    } else if (change.before() instanceof Node before
        && change.after() instanceof Node after
        && ClusterState.bootId(before).equals(ClusterState.bootId(after))) {
      context
          .state()
          .nodeWrights()
          .values()
          .forEach(view -> check(context, change, view, before, after, findings));
    } else if (change.kind() == Kind.NODE) {
      unchanged.keySet().removeIf(each -> each.node().equals(change.name()));
    }
  }

  private void check(
      CheckContext context,
      Change<?> change,
      NodeWrightView view,
      Node before,
      Node after,
      Findings findings) {
    if (context
        .state()
        .record(before, view.name())
        .equals(context.state().record(after, view.name()))) {
      return;
    }
    String had = unchanged.remove(new NodeWrightOnNode(view.name(), change.name()));
    if (CheckContext.byOperator(change)
        && view.rollback().active()
        && !view.deleting()
        && context.knewLatest("NodeWright", view.name())) {
      findings.checked(id());
      SortedMap<String, PackageSpec> packages = new TreeMap<>(view.spec().packages());
      packages.values().removeIf(spec -> spec.undo() != PackageSpec.Undo.NONE);
      if (RevisionId.of(packages).equals(had)
          && !startsOnlyRepairs(context.state(), view, before, after)) {
        findings.violated(
            id(),
            context.at(),
            "%s changes untouched node %s to %s"
                .formatted(view.name(), change.name(), context.state().record(after, view.name())));
      }
    }
  }

  private void inspected(InspectionReport report) {
    if (report.says("drifted")) {
      drifted.add(report.key());
    } else if (report.says("clean")) {
      drifted.remove(report.key());
    }
  }

  /// Whether the write starts only repairs: the `apply` stage of packages that have drifted.
  private boolean startsOnlyRepairs(
      ClusterState state, NodeWrightView view, Node before, Node after) {
    SortedMap<PackageRef, PackageRecord> old = state.entries(before, view.name());
    SortedMap<PackageRef, PackageRecord> now = state.entries(after, view.name());
    List<PackageRef> repairable =
        view.spec().packages().values().stream()
            .filter(spec -> spec.inspection().repairs())
            .map(PackageSpec::ref)
            .filter(
                ref ->
                    drifted.contains(
                        JobKey.of(
                            view.name(), ref, Inspection.RECHECK, after.getMetadata().getName())))
            .toList();
    return old.keySet().equals(now.keySet())
        && now.values().stream()
            .filter(entry -> !entry.equals(old.get(entry.ref())))
            .allMatch(
                entry ->
                    (entry.stage() == Stage.APPLY || entry.pending().firstStage())
                        && repairable.contains(entry.ref()));
  }
}
