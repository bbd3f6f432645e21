package io.nodewright.engine.internal.plan.stage;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.EventType;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.facts.UninstallNeed;
import io.nodewright.engine.internal.plan.interrupt.InterruptResultRecorder;
import io.nodewright.engine.internal.plan.job.ForeignTtl;
import io.nodewright.engine.internal.plan.job.LastError;
import io.nodewright.engine.internal.plan.job.PackageWaitReporter;
import io.nodewright.engine.internal.plan.job.StuckPods;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.interrupt.InterruptResult;
import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.AttemptClass;
import io.nodewright.engine.lifecycle.Evidence;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobFate;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.lifecycle.JobResult;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Records the results of a node's Jobs, then deletes those that are obsolete.
public final class JobResultRecorder {

  private final NodeContext node;
  private final NodePlanBuilder work;
  private final InterruptResultRecorder interrupts;

  private JobResultRecorder(NodeContext node, NodePlanBuilder work) {
    this.node = node;
    this.work = work;
    this.interrupts = new InterruptResultRecorder(node, work);
  }

  /// Reviews the NodeWright's Jobs on the node.
  ///
  /// @param compare whether to delete Jobs that no longer match the spec; false while paused and on
  ///   a deselected node
  public static void run(NodeContext node, NodePlanBuilder work, boolean compare) {
    JobResultRecorder review = new JobResultRecorder(node, work);
    for (JobFacts job : node.ownJobs()) {
      if (review.ours(job) && work.relevant(job)) {
        review.record(job);
        review.stopSidecar(job);
        PodRejections.review(node, work, job);
      }
      RollbackResults.noteStart(job, node, work);
    }
    review.interrupts.completeSkipped();
    ForeignTtl.postpone(node, work);
    if (compare) {
      for (JobFacts job : node.ownJobs()) {
        if (work.relevant(job)) {
          review.deleteIfObsolete(job);
        }
      }
    }
  }

  private boolean ours(JobFacts job) {
    return job.ownerUid().equals(node.context().view().uid());
  }

  private void record(JobFacts job) {
    Evidence evidence = Evidence.of(job, node.context().now());
    LastError.keep(work, job, evidence);
    RollbackResults.of(job, node, work).ifPresent(result -> apply(job, result, evidence));
    if (job.key().stage().isInterrupt() && !job.processed()) {
      recordInterrupt(job, evidence);
    } else if (job.unfinished()) {
      apply(job, JobResult.ofAttempts(job, work.entries(), evidence), evidence);
      StuckPods.emit(node, work, job, evidence);
      prune(job);
    } else if (!job.processed()) {
      apply(
          job,
          JobResult.ofFinished(job, work.entries(), evidence, this::interruptFollows),
          evidence);
      work.then(new Action.MarkJobProcessed(job, ttl(job))); // only after the result is stored
      work.resultApplied(job.key().ref());
    } else {
      if (job.covers().size() > 1) {
        apply(job, InterruptResult.ofRecordedFailure(job, work.entries()), evidence);
      }
      if (!job.hasTtl()) {
        work.then(new Action.MarkJobProcessed(job, ttl(job)));
      }
    }
  }

  private void stopSidecar(JobFacts job) {
    if (job.heldOpenBySidecar()) {
      work.then(
          new Action.DeleteJob(job, "its stage has succeeded, but an injected container remains"));
      work.discarded(job);
    }
  }

  private void recordInterrupt(JobFacts job, Evidence evidence) {
    interrupts.emitStart(job);
    interrupts.adoptId(job);
    JobResult result = interrupts.result(job);
    if (!job.unfinished()) {
      if (job.run().reboots()
          && job.phase() instanceof JobPhase.Complete
          && result.changesRecord()) {
        work.reboot().complete();
      }
      interrupts.emitEnd(job, result);
      apply(job, result, evidence);
      work.then(new Action.MarkJobProcessed(job, ttl(job)));
      job.covers().forEach(work::resultApplied);
      return;
    }
    apply(
        job, evidence.stuck() ? InterruptResult.ofStuckPod(job, work.entries()) : result, evidence);
    StuckPods.emit(node, work, job, evidence);
    interrupts.enforceRestartLimit(job);
    interrupts.emitUnreachable(job);
  }

  private boolean interruptFollows(PackageRef ref) {
    PackageSpec spec = node.packages().get(ref.name());
    PackageRecord entry = node.entries().get(ref);
    return spec != null
        && spec.interrupt() instanceof Interrupt.Of
        && (entry == null || !new UninstallNeed(node, spec, entry).waived());
  }

  private Duration ttl(JobFacts job) {
    return job.phase() instanceof JobPhase.Complete
        ? node.context().settings().ttlSucceeded()
        : node.context().settings().ttlFailed();
  }

  private void apply(JobFacts job, JobResult result, Evidence evidence) {
    Map<PackageRef, PackageRecord> before = node.entries();
    result.put().values().forEach(record -> emit(job, result, before.get(record.ref()), record));
    work.put(result.put());
    result.remove().forEach(work::remove);
    if (result.changesRecord()) {
      job.packages().forEach(work::resultApplied);
    }
    if (result.failedPermanently() && !job.key().stage().isInterrupt()) {
      emitFailure(job, evidence);
    }
  }

  /// A healthy reboot ends its own container, so that error is reported only if another follows.
  private void emit(
      JobFacts job, JobResult result, @Nullable PackageRecord before, PackageRecord after) {
    Instant now = node.context().now();
    if (!result.failedPermanently() && PackageWaitReporter.endedByItsReboot(after, job, now)) {
      return;
    }
    if (before == null
        || before.state() != after.state()
        || PackageWaitReporter.endedByItsReboot(before, job, now)) {
      work.emit(
          EventType.PACKAGE_STATE_CHANGED,
          after.stage(),
          "Package [%s] state %s on [nodewright:%s]"
              .formatted(after.ref().shown(), after.state().word(), node.context().name()));
    }
  }

  private void emitFailure(JobFacts job, Evidence evidence) {
    PackageRecord entry = work.entries().get(job.key().ref());
    // Use the record's count if it is higher: it includes attempts whose pods are gone.
    int attempts = Math.max(evidence.restarts(), entry == null ? 0 : entry.restarts());
    String reason = job.phase() instanceof JobPhase.Failed failed ? failed.reason() : "Failed";
    String error = LastError.of(work, job, evidence);
    String note =
        "Package [%s] stage [%s] failed on node [%s] after %d attempt(s), Job %s: %s%s"
            .formatted(
                job.key().ref().shown(),
                job.key().stage().word(),
                node.name(),
                Math.max(1, attempts),
                job.name(),
                reason,
                error.isEmpty() ? "" : ". Last: " + error);
    work.emit(EventType.STAGE_FAILED, note);
  }

  /// Deletes the Job's failed pods, except the first and the latest.
  private void prune(JobFacts job) {
    if (job.attempts().size() < 3) {
      return;
    }
    List<Attempt> genuine =
        job.attempts().stream().filter(attempt -> AttemptClass.of(attempt).genuine()).toList();
    for (int i = 1; i < genuine.size() - 1; i++) {
      Attempt middle = genuine.get(i);
      if (!middle.deleting()) {
        work.then(new Action.PruneAttempt(middle.pod(), middle.uid()));
      }
    }
  }

  private void deleteIfObsolete(JobFacts job) {
    ReconcileContext context = node.context();
    JobFate fate =
        JobFate.of(job, context.view().uid(), work.entries(), node.packages(), context::template);
    switch (fate) {
      case JobFate.Keep _ -> {}
      case JobFate.Delete(String why) -> work.then(new Action.DeleteJob(job, why));
      case JobFate.Reopen(String why) -> {
        for (PackageRecord entry : job.recordsIn(work.entries())) {
          work.put(entry.with(job.key().initialState(entry.ref()), 0));
          work.resultApplied(entry.ref());
        }
        work.then(new Action.DeleteJob(job, why));
      }
    }
  }
}
