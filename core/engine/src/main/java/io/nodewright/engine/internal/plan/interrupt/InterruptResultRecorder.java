package io.nodewright.engine.internal.plan.interrupt;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.EventType;
import io.nodewright.engine.drain.DrainTexts;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.plan.job.PackageWaitReporter;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.interrupt.InterruptEvidence;
import io.nodewright.engine.interrupt.InterruptResult;
import io.nodewright.engine.interrupt.RestartVerdict;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.lifecycle.JobResult;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/// Records the progress of an interrupt Job and enforces its restart limit.
public final class InterruptResultRecorder {

  private final NodeContext node;
  private final NodePlanBuilder work;

  public InterruptResultRecorder(NodeContext node, NodePlanBuilder work) {
    this.node = node;
    this.work = work;
  }

  /// The changes that the Job makes to the package records.
  public JobResult result(JobFacts job) {
    return InterruptResult.of(job, work.entries(), node.context().now());
  }

  /// Copies the Job's `SKYHOOK_RESOURCE_ID` to its packages' records, so that the agent recognizes
  /// a retry as the same interrupt. Only records written by an earlier operator version lack it.
  public void adoptId(JobFacts job) {
    for (PackageRecord entry : job.recordsIn(work.entries())) {
      if (entry.pending().interruptId().isEmpty()) {
        work.put(entry.withPending(entry.pending().withInterruptId(job.run().resourceId())));
      }
    }
  }

  public void enforceRestartLimit(JobFacts job) {
    switch (RestartVerdict.of(job)) {
      case RestartVerdict.GoesOn _ -> {}
      case RestartVerdict.Spent(int restarts) -> {
        String cause = InterruptEvidence.of(job).cause();
        work.then(new Action.EndInterruptJob(job, restarts, cause));
        work.emit(
            EventType.RESTART_LIMIT_EXCEEDED,
            "[%s] interrupt Job %s on node %s ended after %d restarts (allowance %d)%s"
                .formatted(
                    node.context().name(),
                    job.name(),
                    node.name(),
                    restarts,
                    job.restartAllowance(),
                    cause.isEmpty() ? "" : "; last error: " + cause));
      }
    }
  }

  /// Emits `InterruptStarted` the first time the Job is observed.
  public void emitStart(JobFacts job) {
    String note =
        "[%s] %s for packages %s (Job %s)"
            .formatted(
                node.context().name(),
                PackageWaitReporter.interruptType(job),
                covered(job),
                job.name());
    work.emitOnChange("interrupt " + job.uid(), "", EventType.INTERRUPT_STARTED, note);
  }

  /// Emits `NodeNeverBack` for a Job that is failing but cannot terminate because its node is
  /// unreachable. No other event would report that. It is emitted again after an operator restart.
  public void emitUnreachable(JobFacts job) {
    if (!InterruptResult.neverBack(job, node.context().now())) {
      return;
    }
    String note =
        "[%s] interrupt Job %s for packages %s on node %s counts as failed: %s"
            .formatted(
                node.context().name(),
                job.name(),
                covered(job),
                node.name(),
                PackageWaitReporter.UNREACHABLE_CAUSE);
    work.emitOnChange("never back " + job.uid(), "", EventType.NODE_NEVER_BACK, note);
  }

  /// Emits the event for a finished Job's result. Call before the Job is marked as processed.
  public void emitEnd(JobFacts job, JobResult result) {
    switch (job.phase()) {
      case JobPhase.Complete _ -> {
        if (result.changesRecord()) {
          work.emit(
              EventType.INTERRUPT_COMPLETED,
              "[%s] %s complete"
                  .formatted(node.context().name(), PackageWaitReporter.interruptType(job)));
        }
      }
      case JobPhase.Failed failed -> {
        if (failed.reason().equals("DeadlineExceeded")) {
          work.emit(
              EventType.INTERRUPT_DEADLINE_EXCEEDED,
              "[%s] interrupt Job %s on node %s reached its deadline of %s"
                  .formatted(
                      node.context().name(),
                      job.name(),
                      node.name(),
                      DrainTexts.shown(deadline(job))));
        }
      }
      case JobPhase.Unfinished _, JobPhase.Failing _, JobPhase.Lost _ -> {}
    }
  }

  /// Completes the packages that are `skipped` because they share an interrupt Job that succeeded.
  public void completeSkipped() {
    if (node.ownJobs().isEmpty()) {
      return; // only a successful Job can complete a package
    }
    List<PackageRecord> entries = List.copyOf(work.entries().values());
    for (PackageRecord entry : entries) {
      if (entry.openAt(Stage.INTERRUPT)) {
        return;
      }
    }
    for (PackageRecord entry : entries) {
      if (entry.at(Stage.INTERRUPT, StageState.SKIPPED) && satisfied(entry)) {
        work.put(InterruptResult.completed(entry, entry.restarts()));
        work.resultApplied(entry.ref());
      }
    }
  }

  private boolean satisfied(PackageRecord entry) {
    List<JobFacts> covering =
        node.ownJobs().stream()
            .filter(job -> job.key().stage() == Stage.INTERRUPT)
            .filter(job -> job.covers().contains(entry.ref()))
            .toList();
    return covering.stream().noneMatch(JobFacts::unfinished)
        && covering.stream()
            .anyMatch(job -> job.phase() instanceof JobPhase.Complete && !job.deleting());
  }

  private static String covered(JobFacts job) {
    return job.covers().stream().map(PackageRef::name).collect(Collectors.joining(", "));
  }

  /// The Job's deadline, taken from the current spec because the snapshot does not include it.
  private Duration deadline(JobFacts job) {
    return node.stageTimeout(job.packages());
  }
}
