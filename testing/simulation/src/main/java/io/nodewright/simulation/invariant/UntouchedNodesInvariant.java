package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.revision.RevisionId;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Invariant `V-rollback`: a rollback starts no stage on a node that has had the earlier revision
/// all along.
final class UntouchedNodesInvariant implements Invariant {
  /// The revision that a node had when its NodeWright was last Ready, until its records change or
  /// it needs a repair.
  private final Map<NodeWrightOnNode, String> unchanged = new HashMap<>();

  private record NodeWrightOnNode(String nodeWright, String node) {}

  @Override
  public String id() {
    return "V-rollback";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    InspectionReport.of(context.state(), change)
        .filter(report -> report.callsForRepair(context.state()))
        .ifPresent(
            report ->
                unchanged.remove(
                    new NodeWrightOnNode(report.key().nodeWright(), report.key().node())));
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
      if (RevisionId.of(packages).equals(had)) {
        findings.violated(
            id(),
            context.at(),
            "%s changes untouched node %s to %s"
                .formatted(view.name(), change.name(), context.state().record(after, view.name())));
      }
    }
  }
}
