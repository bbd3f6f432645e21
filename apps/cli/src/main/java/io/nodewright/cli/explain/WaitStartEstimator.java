package io.nodewright.cli.explain;

import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Condition;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import io.nodewright.engine.status.Verdict.Severity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Estimates when a routine wait, such as the wait for a batch, began. It uses related timestamps,
/// because storing the start time would cost the operator a write for every queued node.
final class WaitStartEstimator {
  private WaitStartEstimator() {}

  /// When the wait began. Unknown if the wait is not routine, or if the operator has not yet acted
  /// on the change that caused it.
  static Since of(Verdict wait, String nodeWright, FleetSnapshot seen) {
    NodeWrightView view = seen.nodeWrights().get(nodeWright);
    if (view == null || wait.reason().severity() != Severity.ROUTINE) {
      return new Since.Unknown();
    }
    Optional<Instant> start =
        switch (wait.reason()) {
          case CONFIG_CHANGE_HELD -> raised(view, "ConfigPending");
          case BEING_DELETED ->
              raised(view, "DeletionBlocked").or(() -> raised(view, "UninstallInProgress"));
          case REBOOTED, WAITS_FOR_TAINT ->
              Optional.empty(); // no timestamp: the operator's first write ends these waits
          default -> lastProgress(wait, view, seen);
        };
    return start.<Since>map(Since.At::new).orElse(new Since.Unknown());
  }

  private static Optional<Instant> raised(NodeWrightView view, String type) {
    return view.status().conditions().stream()
        .filter(each -> each.type().equals(type))
        .map(Condition::since)
        .findFirst();
  }

  /// The last time that the node's NotReady condition changed, the node joined a batch, or a stage
  /// of the waiting package completed.
  private static Optional<Instant> lastProgress(
      Verdict wait, NodeWrightView view, FleetSnapshot seen) {
    NodeView node = seen.nodes().get(wait.node());
    if (node == null) {
      return Optional.empty();
    }
    List<Instant> times = new ArrayList<>();
    var conditions = node.conditionsOf(view.name());
    if (conditions.present()
        && (conditions.notReady() || wait.reason() == Reason.WAITS_FOR_OTHERS)) {
      times.add(conditions.notReadySince());
    }
    Optional.ofNullable(view.status().nodePriority().get(node.name())).ifPresent(times::add);
    if (times.isEmpty()) {
      return Optional.empty(); // not yet in this rollout, so any Jobs are from an earlier one
    }
    for (JobFacts job : seen.jobsOn(node.name())) {
      if (job.key().nodeWright().equals(view.name())
          && !job.key().inspects()
          && job.packages().stream().anyMatch(ref -> ref.name().equals(wait.packageName()))
          && job.phase() instanceof JobPhase.Complete(Instant at)) {
        times.add(at);
      }
    }
    return times.stream().max(Comparator.naturalOrder());
  }
}
