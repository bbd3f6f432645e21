package io.nodewright.engine.internal.plan.stage;

import io.nodewright.engine.action.EventType;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.internal.shared.Activity;
import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.lifecycle.JobResult;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.PullFailure;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import java.util.Optional;

/// Records the result of an uninstall that a rollback runs to remove a package version from a host.
final class RollbackResults {
  private RollbackResults() {}

  /// The result if the Job ends a rollback's uninstall; empty if the Job's ordinary result applies.
  static Optional<JobResult> of(JobFacts job, NodeContext node, NodePlanBuilder work) {
    PackageRef ref = job.key().ref();
    PackageSpec spec = node.packages().get(ref.name());
    PackageRecord entry = work.entries().get(ref);
    if (spec == null || entry == null || !entry.openAt(job.key().stage())) {
      return Optional.empty();
    }
    boolean succeeded =
        entry.stage() == Stage.UNINSTALL
            && job.phase() instanceof JobPhase.Complete
            && !job.processed();
    if (spec.undo() == PackageSpec.Undo.NONE) {
      // A spec edit may have ended the rollback during the uninstall. Keep the record in that case,
      // because the spec's version is installed next.
      return succeeded && !spec.ref().equals(ref)
          ? Optional.of(JobResult.put(entry.with(StageState.COMPLETE, 0)))
          : Optional.empty();
    }
    if (entry.installing() && neverStarted(job)) {
      work.emit(
          EventType.UNINSTALL_SKIPPED,
          "Package [%s] is not uninstalled from node [%s], because its image could not be pulled"
              .formatted(ref.shown(), node.name()));
      return Optional.of(uninstalled(entry.movedTo(Stage.UNINSTALL, spec), spec, node, work));
    }
    return succeeded && spec.undo() == PackageSpec.Undo.REPLACE
        ? Optional.of(uninstalled(entry, spec, node, work))
        : Optional.empty();
  }

  /// Stores that a `config` in place of `apply` has started, once the pod that shows this may go
  /// away. An undisturbed Job needs no such write.
  static void noteStart(JobFacts job, NodeContext node, NodePlanBuilder work) {
    PackageRecord entry = work.entries().get(job.key().ref());
    if (entry == null || !entry.pending().firstStage() || job.key().stage() != Stage.CONFIG) {
      return;
    }
    boolean undisturbed =
        entry.state() == StageState.IN_PROGRESS
            && job.phase() instanceof JobPhase.Unfinished
            && !job.suspended()
            && work.relevant(job)
            && node.allows(Activity.RUN)
            && job.attempts().stream().noneMatch(Attempt::deleting);
    if (!undisturbed
        && job.attempts().stream()
            .flatMap(pod -> pod.containers().stream())
            .anyMatch(RollbackResults::started)) {
      work.put(entry.withPending(entry.pending().afterFirstStage()));
    }
  }

  /// The result of a rollback's uninstall. If an earlier version is installed next, the record
  /// stays, so that the install inherits the config digest and the pending interrupts.
  private static JobResult uninstalled(
      PackageRecord entry, PackageSpec spec, NodeContext node, NodePlanBuilder work) {
    PackageSpec wanted = node.context().packages().getOrDefault(spec.name(), spec);
    boolean installsNext =
        spec.undo() == PackageSpec.Undo.REPLACE
            && node.context().targets().undo(wanted, entry.installed()).isEmpty();
    return installsNext
        ? JobResult.put(entry.with(StageState.COMPLETE, 0))
        : JobResult.uninstalled(entry, work.entries(), false);
  }

  /// Whether the Job failed or is stuck without ever starting a container, as when the package's
  /// image cannot be pulled. An uninstall would need the same image.
  private static boolean neverStarted(JobFacts job) {
    boolean stuck = PullFailure.of(job).isPresent() || job.phase() instanceof JobPhase.Failed;
    return stuck
        && !job.attempts().isEmpty()
        && job.attempts().stream()
            .allMatch(
                attempt ->
                    !attempt.containers().isEmpty()
                        && attempt.containers().stream().noneMatch(RollbackResults::started));
  }

  private static boolean started(Attempt.Container container) {
    return switch (container.state()) {
      case Attempt.ContainerState.Waiting _ -> container.restarts() > 0;
      case Attempt.ContainerState.Running _ -> true;
      case Attempt.ContainerState.Terminated ended ->
          !ended.reason().equals("ContainerStatusUnknown");
    };
  }
}
