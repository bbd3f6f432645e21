package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.api.job.AttemptViews;
import io.nodewright.engine.inspection.InspectionOutcome;
import io.nodewright.engine.inspection.NodeInspections;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.server.Change;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Invariant `V-invalid`: a package is reported as unable to run on a node only if an inspection
/// Job, such as a preflight, was created there and has not succeeded.
final class FailedInspectionInvariant implements Invariant {
  /// When the Pod of each inspection's latest Job succeeded; [Instant#MAX] if it has not, or is
  /// gone.
  private final Map<JobKey, Instant> passed = new HashMap<>();

  @Override
  public String id() {
    return "V-invalid";
  }

  /// Whether the node is reported as unable to run a package, so that batches may skip it.
  static boolean blocks(NodeWrightView view, Node node) {
    return !failures(view.name(), node).isEmpty();
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    context.createdJobOrInspection(change).ifPresent(job -> passed.put(job.key(), Instant.MAX));
    InspectionReport.of(context.state(), change)
        .ifPresent(report -> passed.put(report.key(), context.at()));
    if (change.before() instanceof Pod pod && change.after() == null) {
      AttemptViews.of(pod).ifPresent(gone -> passed.replace(gone.key(), Instant.MAX));
    } else if (CheckContext.byOperator(change)
        && change.before() instanceof Node before
        && change.after() instanceof Node after) {
      for (String nodeWright : context.state().nodeWrights().keySet()) {
        failures(nodeWright, after).stream()
            .filter(key -> !failures(nodeWright, before).contains(key))
            .forEach(key -> check(context, key, findings));
      }
    }
  }

  private void check(CheckContext context, JobKey key, Findings findings) {
    findings.checked(id());
    Instant at = passed.get(key);
    if (at == null || !context.mayBeUnknown(at)) {
      findings.violated(
          id(),
          context.at(),
          "%s of %s on %s is reported as failed, but %s"
              .formatted(key.word(), key.ref(), key.node(), at == null ? "never ran" : "passed"));
    }
  }

  private static List<JobKey> failures(String nodeWright, Node node) {
    NodeInspections stored = ClusterState.rollout(node, nodeWright).inspections();
    return stored.packages().keySet().stream()
        .flatMap(
            ref ->
                Stream.of(Inspection.values())
                    .filter(
                        kind -> stored.of(ref).latest(kind).outcome() == InspectionOutcome.INVALID)
                    .map(kind -> JobKey.of(nodeWright, ref, kind, node.getMetadata().getName())))
        .toList();
  }
}
