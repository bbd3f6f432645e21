package io.nodewright.cli.plan;

import io.nodewright.engine.ordering.Sequencing;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Selects the blockers that delay the NodeWrights passed to `plan`, or that the planned change
/// causes. Reporting unrelated blockers would fail the CI check of a user who cannot fix them.
final class RelatedBlockers {
  private static final Set<Reason> SHARED_LIMITS =
      EnumSet.of(
          Reason.MAINTENANCE_BUDGET, Reason.MAINTENANCE_TOPOLOGY, Reason.MAINTENANCE_CONTROL_PLANE);
  private final ClusterModel cluster;
  private final InputScope changed;
  private final Forecast.Result forecast;
  private final List<NodeWrightView> all;

  /// The input's NodeWrights, and the NodeWrights that they wait for, directly or indirectly.
  private final Set<String> awaited = new HashSet<>();

  /// The MaintenancePolicies whose limits delay a NodeWright in `awaited`.
  private final Set<String> contended = new HashSet<>();

  RelatedBlockers(ClusterModel cluster, InputScope input, Forecast.Result forecast) {
    this.cluster = cluster;
    this.changed = input.changed();
    this.forecast = forecast;
    this.all = forecast.rollouts().stream().map(RolloutLog::nodeWright).toList();
    all.stream().filter(input::concerns).forEach(this::follow);
  }

  /// Whether this NodeWright is in the input, or one in the input waits for it.
  boolean awaits(NodeWrightView view) {
    return awaited.contains(view.name());
  }

  boolean includes(NodeWrightView view, Plan.WaitCause blocker) {
    if (awaits(view)) {
      return true;
    }
    Reason reason = reason(blocker);
    if (reason == Reason.WAITS_FOR_ORDER) {
      return all.stream()
          .anyMatch(other -> changed.concerns(other) && precedes(other, view, blocker));
    }
    if (reason.category() == Verdict.Category.MAINTENANCE) {
      return policies(blocker)
          .anyMatch(name -> changed.has(PlanInputKind.MAINTENANCE_POLICY, name));
    }
    // A stuck, cordoned node keeps its MaintenancePolicy slot, which delays other rollouts.
    boolean down =
        reason.category() == Verdict.Category.DRAIN
            || nodes(blocker).anyMatch(node -> node.record(view.name()).cordons());
    return down && policies(blocker).anyMatch(contended::contains);
  }

  private void follow(NodeWrightView view) {
    if (!awaited.add(view.name())) {
      return;
    }
    for (WaitReasonLog log : List.of(forecast.waits(), forecast.blockers())) {
      for (Plan.WaitCause wait : log.of(view.name())) {
        if (reason(wait) == Reason.WAITS_FOR_ORDER) {
          all.stream().filter(other -> precedes(other, view, wait)).forEach(this::follow);
        } else if (SHARED_LIMITS.contains(reason(wait))) {
          policies(wait).forEach(contended::add);
        }
      }
    }
  }

  /// Whether `earlier` has work that must finish before `later` can run on the waiting nodes.
  private boolean precedes(NodeWrightView earlier, NodeWrightView later, Plan.WaitCause wait) {
    if (!earlier.precedes(later) || (earlier.disabled() && !earlier.paused())) {
      return false;
    }
    Set<String> worked = forecast.rollouts().get(all.indexOf(earlier)).nodes();
    return (earlier.spec().sequencing() == Sequencing.ALL
            && earlier.spec().priority() < later.spec().priority())
        || nodes(wait)
            .filter(node -> earlier.spec().nodeSelector().matches(node.labels()))
            .anyMatch(
                node ->
                    worked.contains(node.name())
                        || earlier.paused()
                        || !node.record(earlier.name())
                            .statusText()
                            .equals(Status.COMPLETE.word()));
  }

  private Stream<String> policies(Plan.WaitCause wait) {
    return nodes(wait).flatMap(node -> cluster.maintenance().selecting(node).stream());
  }

  private Stream<NodeView> nodes(Plan.WaitCause wait) {
    return wait.nodes().stream()
        .flatMap(name -> Stream.ofNullable(cluster.nodes().all().get(name)));
  }

  private static Reason reason(Plan.WaitCause wait) {
    return Reason.of(wait.reason()).orElseThrow();
  }
}
