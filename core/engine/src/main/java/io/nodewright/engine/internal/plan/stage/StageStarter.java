package io.nodewright.engine.internal.plan.stage;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.EventType;
import io.nodewright.engine.action.StageJob;
import io.nodewright.engine.internal.facts.FailedStages;
import io.nodewright.engine.internal.facts.InterruptNeed;
import io.nodewright.engine.internal.facts.NodeAnnotationSizeLimit;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.facts.RoundPins;
import io.nodewright.engine.internal.plan.interrupt.InterruptStarter;
import io.nodewright.engine.internal.plan.job.AttemptGate;
import io.nodewright.engine.internal.plan.job.JobBackOff;
import io.nodewright.engine.internal.plan.job.NodeOrderAssigner;
import io.nodewright.engine.internal.plan.job.PackageWaitReporter;
import io.nodewright.engine.internal.plan.job.SharedPlanState;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.interrupt.OwedInterrupt;
import io.nodewright.engine.lifecycle.CurrentRecords;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.NextStage;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.snapshot.ReplacedRecords;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Starts the stages that may run on a node, and records a wait reason for every other package.
public final class StageStarter {

  private final NodeContext node;
  private final NodePlanBuilder work;
  private final PackageWaitReporter waits;
  private final InterruptStarter interrupts;
  private final StageHolds holds;
  private final NodeOrderAssigner orders;
  private final AttemptGate attempts;
  private final RoundPins pins;
  private final List<StageJob> started = new ArrayList<>();

  private StageStarter(
      NodeContext node, NodePlanBuilder work, SharedPlanState shared, Optional<Verdict> hold) {
    this.node = node;
    this.work = work;
    this.waits = new PackageWaitReporter(node, work, shared.configDelivery());
    this.interrupts = new InterruptStarter(node, work, shared, waits, hold);
    this.holds = new StageHolds(node, work, shared.configDelivery(), hold, interrupts);
    this.orders = shared.orders();
    this.attempts = shared.attempts();
    this.pins = shared.pins();
  }

  /// Plans the node's next interrupt and stages.
  ///
  /// @param hold why no stage may start on this node; empty if stages may start
  /// @return the stage Jobs to create
  public static List<StageJob> run(
      NodeContext node, NodePlanBuilder work, SharedPlanState shared, Optional<Verdict> hold) {
    StageStarter starts = new StageStarter(node, work, shared, hold);
    starts.interrupts.run();
    for (PackageSpec spec : starts.orderedPackages()) {
      if (!starts.interrupts.reported(spec.ref())) {
        starts.consider(spec);
      }
    }
    if (!starts.started.isEmpty()) {
      ReconcileContext context = node.context();
      work.metadata();
      for (StageJob job : starts.started) {
        work.then(new Action.CreateStageJob(job));
        work.emit(
            EventType.STAGE_STARTED,
            job.key().stage(),
            "Applying package [%s] from [nodewright:%s] stage [%s]"
                .formatted(job.key().ref().shown(), context.name(), job.key().stage().word()));
      }
    }
    return starts.started;
  }

  /// The packages in name order. With `serial`, uninstalls come first, then packages that have
  /// begun, then the rest.
  private List<PackageSpec> orderedPackages() {
    List<PackageSpec> packages = new ArrayList<>(node.packages().values());
    if (node.context().view().spec().serial()) {
      packages.sort(Comparator.comparingInt(this::serialRank));
    }
    return packages;
  }

  private int serialRank(PackageSpec spec) {
    PackageRecord entry = work.entries().get(spec.ref());
    if (node.context().uninstalls(spec) && entry != null) {
      return 0;
    }
    return entry != null ? 1 : 2;
  }

  private void consider(PackageSpec spec) {
    if (changedVersion(spec)) {
      waits.report(spec, Reason.WAITS_FOR_WRITE, "recording the last stage's result");
      return;
    }
    Optional<PackageRecord> entry = Optional.ofNullable(work.entries().get(spec.ref()));
    Optional<JobFacts> failed = entry.flatMap(record -> FailedStages.failedJob(node, record));
    NextStage next =
        NextStage.of(
            spec,
            work.entries(),
            failed.isPresent(),
            node.context().uninstalls(spec),
            node.changedKeys(spec));
    switch (next) {
      case NextStage.Nothing _ -> waits.done(spec);
      case NextStage.Continue(PackageRecord record) -> {
        if (record.stage().isInterrupt()) {
          atInterrupt(spec, record);
        } else {
          continueWith(spec, record);
        }
      }
      case NextStage.Begin(PackageRecord record) -> begin(spec, record, failed);
      case NextStage.TimedOut(PackageRecord record) -> waits.timedOut(spec, record, failed);
      case NextStage.OwesInterrupt(PackageRecord record) -> {
        if (!reports(spec, holds.beforeInterrupt(spec, record))) {
          waits.atInterrupt(spec, record);
        }
      }
      case NextStage.Remove(PackageRecord record) -> remove(spec, record);
      case NextStage.Cancel(PackageRecord record) -> cancel(spec, record);
    }
  }

  /// Reports the wait, and returns whether there is one.
  private boolean reports(PackageSpec spec, Optional<Verdict> wait) {
    wait.ifPresent(found -> waits.report(spec, found));
    return wait.isPresent();
  }

  /// Whether an uninstall has just switched the record to another version, so `spec` is outdated.
  private boolean changedVersion(PackageSpec spec) {
    return node.entries().containsKey(spec.ref())
        && CurrentRecords.named(work.entries(), spec.name())
            .filter(now -> !now.ref().equals(spec.ref()))
            .isPresent();
  }

  private void continueWith(PackageSpec spec, PackageRecord record) {
    Optional<JobFacts> running = unfinishedJob(spec, record);
    if (running.isPresent()) {
      waits.running(spec, record, running.get());
      return;
    }
    // The stage's Job is missing, so start the stage again with a fresh retry limit.
    begin(
        spec,
        record.state() == StageState.IN_PROGRESS ? record : record.with(StageState.IN_PROGRESS, 0),
        Optional.empty());
  }

  /// Handles a package at its interrupt stage for which no new Job is planned. Either a Job already
  /// covers it, or its interrupt was removed from the spec.
  private void atInterrupt(PackageSpec spec, PackageRecord record) {
    boolean covered =
        node.ownJobs().stream()
            .anyMatch(
                job -> job.key().stage() == record.stage() && job.covers().contains(record.ref()));
    boolean owes = OwedInterrupt.of(spec, record, node.changedKeys(spec)) instanceof Interrupt.Of;
    if (covered || owes) {
      waits.atInterrupt(spec, record);
    } else if (record.stage() == Stage.UNINSTALL_INTERRUPT) {
      if (remove(spec, record)) {

        String note =
            "Package [%s] on node [%s]: its interrupt was removed from the spec before it ran"
                .formatted(spec.ref().shown(), node.name());
        work.emit(EventType.UNINSTALL_INTERRUPT_DROPPED, note);
      }
    } else {
      begin(spec, record.movedTo(Stage.POST_INTERRUPT, spec), Optional.empty());
    }
  }

  /// Removes the record of a package whose uninstall has finished. Returns false if it must wait.
  private boolean remove(PackageSpec spec, PackageRecord record) {
    if (reports(spec, holds.ofNode()) || work.hasUnstoredResult(record.ref())) {
      return false;
    }
    work.remove(record.ref());
    waits.report(spec, Reason.WAITS_FOR_WRITE, "its uninstall is complete");
    return true;
  }

  private void begin(PackageSpec spec, PackageRecord next, Optional<JobFacts> failed) {
    PackageRecord record = withHostState(spec, next);
    if (reports(spec, holds.firstWait(spec, record))) {
      enterUninstall(spec, record, failed);
      return;
    }
    Optional<JobFacts> earlier = failed.or(() -> holds.earlierRun(spec, record));
    if (earlier.isPresent()) {
      // Delete a successful Job before updating the record; otherwise its success would count for
      // this run. Delete a failed Job after the update; otherwise the failed stage would rerun.
      if (failed.isPresent()) {
        work.put(record);
      }
      work.then(new Action.DeleteJob(earlier.get(), "its stage must run again"));
      waits.report(spec, Reason.WAITS_FOR_JOB_TO_GO, "an earlier Job is being deleted");
      return;
    }
    holds.started();
    if (!attempts.opens(node, work, wait -> waits.report(spec, wait))) {
      return;
    }
    orders
        .assign(node, work, spec, record.stage(), wait -> waits.report(spec, wait))
        .ifPresent(order -> start(spec, record, order));
  }

  /// Adds to the record the config that this stage will use and, after a reset, the version that is
  /// still installed on the host.
  private PackageRecord withHostState(PackageSpec spec, PackageRecord record) {
    if (record.stage().isUninstall() || record.stage().after(Stage.CONFIG)) {
      return record;
    }
    PackageRecord configured = record.withConfigOf(spec, node.changedKeys(spec));
    PackageRecord cleared = node.cleared().get(spec.name());
    return cleared == null
        ? configured
        : configured.withPending(configured.pending().replacing(cleared.installed()));
  }

  private void start(PackageSpec spec, PackageRecord record, int nodeOrder) {
    // After a reset, the record also replaces a backup, which could not be put back.
    if (work.cordon().untouched() && !node.cleared().containsKey(spec.name())) {
      ReplacedRecords replaced = work.cordon().replaced().plus(record, work.entries().values());
      if (NodeAnnotationSizeLimit.fits(node, replaced)) {
        work.put(work.cordon().withReplaced(replaced));
      }
    }
    work.put(record); // the record is stored before the Job is created
    if (new InterruptNeed(node, spec, record).needsDrain()) {
      work.disrupt();
    }
    started.add(StageJobInputs.of(node, spec, record, nodeOrder, pins));
    new JobBackOff(node, work).stageStarts(started.getLast().key());
    waits.report(spec, waits.starting(started.getLast().key(), "stage " + record.stage().word()));
  }

  /// Records the start of an uninstall that waits only for the drain. The Job is created later.
  private void enterUninstall(PackageSpec spec, PackageRecord record, Optional<JobFacts> failed) {
    boolean enters =
        record.stage() == Stage.UNINSTALL && !record.equals(node.entries().get(spec.ref()));
    if (enters && holds.onlyByDrain(spec, record)) {
      failed.ifPresent(
          job -> work.then(new Action.DeleteJob(job, "its package is being uninstalled")));
      work.put(record);
    }
  }

  /// Cancels an uninstall. Its Job is deleted before the record changes.
  private void cancel(PackageSpec spec, PackageRecord record) {
    if (reports(spec, holds.ofNode())) {
      return;
    }
    Optional<JobFacts> job =
        node.ownJobs().stream()
            .filter(j -> j.key().ref().equals(spec.ref()) && j.key().stage().isUninstall())
            .filter(j -> j.unfinished() || FailedStages.failedJob(node, recordOf(spec)).isPresent())
            .findFirst();
    if (job.isPresent()) {
      if (!job.get().deleting()) {
        work.then(new Action.DeleteJob(job.get(), "its uninstall was cancelled"));
      }
      waits.report(spec, Reason.WAITS_FOR_JOB_TO_GO, "stopping the cancelled uninstall");
      return;
    }
    begin(spec, record, Optional.empty());
  }

  private PackageRecord recordOf(PackageSpec spec) {
    PackageRecord record = work.entries().get(spec.ref());
    if (record == null) {
      throw new IllegalStateException("no record of " + spec.ref() + " on " + node.name());
    }
    return record;
  }

  private Optional<JobFacts> unfinishedJob(PackageSpec spec, PackageRecord record) {
    for (JobFacts job : node.ownJobs()) {
      if (job.unfinished()
          && !job.deleting()
          && job.key().stage() == record.stage()
          && job.key().ref().equals(spec.ref())) {
        return Optional.of(job);
      }
    }
    return Optional.empty();
  }
}
