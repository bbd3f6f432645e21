package io.nodewright.engine.internal.plan.stage;

import io.nodewright.engine.internal.facts.InterruptNeed;
import io.nodewright.engine.internal.facts.NodeAnnotationSizeLimit;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.plan.config.ConfigDelivery;
import io.nodewright.engine.internal.plan.interrupt.InterruptStarter;
import io.nodewright.engine.internal.plan.job.JobBackOff;
import io.nodewright.engine.internal.plan.job.PackageWaitReporter;
import io.nodewright.engine.internal.plan.work.BlockingJob;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.internal.plan.work.StageHandover;
import io.nodewright.engine.lifecycle.DependencyGraph;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageProgress;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.snapshot.Refusal;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/// Checks whether one package's next stage may start, and records the wait reason if not.
final class StageHolds {

  private final NodeContext node;
  private final NodePlanBuilder work;
  private final ConfigDelivery configDelivery;
  private final PackageWaitReporter waits;
  private final Optional<Verdict> hold;
  private final InterruptStarter interrupts;
  private final SortedSet<PackageRef> drainHeld = new TreeSet<>();
  private boolean turnTaken;

  /// @param hold why no stage may start on this node; empty if stages may start
  /// @param interrupts must have run already, because a ready interrupt takes precedence
  StageHolds(
      NodeContext node,
      NodePlanBuilder work,
      ConfigDelivery configDelivery,
      PackageWaitReporter waits,
      Optional<Verdict> hold,
      InterruptStarter interrupts) {
    this.node = node;
    this.work = work;
    this.configDelivery = configDelivery;
    this.waits = waits;
    this.hold = hold;
    this.interrupts = interrupts;
  }

  /// Records that a stage starts in this reconcile. With `serial`, no other package may then start.
  void started() {
    turnTaken = true;
  }

  /// Whether the stage must wait. If so, the wait reason is recorded.
  boolean held(PackageSpec spec, PackageRecord record) {
    if (nodeHeld(spec)) {
      return true;
    }
    if (StageHandover.awaitsWrite(node, work, spec, record.stage())) {
      turnTaken = true;
      return waits.report(spec, Reason.WAITS_FOR_WRITE, "recording the last stage's result");
    }
    return heldByConfig(spec)
        || heldByPackages(spec, record)
        || heldBySize(spec, record)
        || heldByInterrupt(spec)
        || takesTurn(heldByInspection(spec, record))
        || heldByDrain(spec, record)
        || takesTurn(heldByObjects(spec, record))
        || heldBySerial(spec);
  }

  boolean nodeHeld(PackageSpec spec) {
    return hold.isPresent() && waits.report(spec, hold.get());
  }

  /// Holds a stage that would run with ConfigMap data that is about to be replaced.
  private boolean heldByConfig(PackageSpec spec) {
    return configDelivery.aboutToChange(spec)
        && takesTurn(
            waits.report(spec, Reason.CONFIG_CHANGE_OPENING, "applying a configMap change"));
  }

  /// Returns `waitsForObjects`. If it is true, the package counts as the one that `serial` allows
  /// to run, so that no later package starts in this reconcile.
  private boolean takesTurn(boolean waitsForObjects) {
    turnTaken |= waitsForObjects;
    return waitsForObjects;
  }

  boolean heldByPackages(PackageSpec spec, PackageRecord record) {
    ReconcileContext context = node.context();
    if (record.stage().isUninstall()) {
      List<PackageRef> dependents =
          DependencyGraph.dependentsToGoFirst(
              spec, node.packages(), work.entries(), context.view().deleting());
      return !dependents.isEmpty()
          && waits.report(
              spec,
              Reason.WAITS_FOR_DEPENDENCY,
              "waiting until " + PackageWaitReporter.shown(dependents) + " is uninstalled");
    }
    if (context.view().deleting()) {
      return !PackageProgress.mustEnd(work.entries(), record, context.uninstalls(spec))
          && waits.report(spec, Reason.BEING_DELETED, "the NodeWright is being deleted");
    }
    if (context.graph().cyclic().contains(spec.name())) {
      return waits.report(
          spec,
          Reason.SPEC_UNUSABLE,
          "depends on itself",
          new Since.Unknown(),
          "remove one dependsOn entry of the cycle");
    }
    Optional<Verdict> broken = DependencyWait.of(context, spec);
    if (broken.isPresent()) {
      return waits.report(spec, broken.get());
    }
    List<PackageRef> waiting =
        DependencyGraph.notDone(
            spec, node.packages(), work.entries(), node.changedKeys(), context.view().deleting());
    return !waiting.isEmpty()
        && waits.report(
            spec,
            Reason.WAITS_FOR_DEPENDENCY,
            "waiting for " + PackageWaitReporter.shown(waiting) + " on this node");
  }

  /// A package does not start if its record would not fit in the node's annotations.
  private boolean heldBySize(PackageSpec spec, PackageRecord record) {
    boolean fresh = !work.entries().containsKey(record.ref());
    int excess = fresh ? NodeAnnotationSizeLimit.excess(node, work.entries(), record) : 0;
    return excess > 0
        && waits.report(
            spec,
            Reason.RECORD_TOO_LARGE,
            "the node's state annotations would be %d characters too large".formatted(excess),
            new Since.Unknown(),
            NodeAnnotationSizeLimit.REMEDY);
  }

  /// No stage starts while any NodeWright's interrupt runs on the node, or while this NodeWright is
  /// about to start one.
  private boolean heldByInterrupt(PackageSpec spec) {
    for (JobFacts job : node.activeJobs()) {
      if (job.key().stage().isInterrupt()) {
        return waits.report(
            spec,
            new BlockingJob(job)
                .waitReason(
                    "", Reason.WAITS_FOR_INTERRUPT, "waiting until interrupt %s has ended"));
      }
    }
    return interrupts.nodeClaimed()
        && waits.report(
            spec,
            Reason.WAITS_FOR_INTERRUPT,
            "waiting for an interrupt that is ready on this node");
  }

  /// A stage waits for the package's `needs-interrupt` answer, and for running inspections whose
  /// results it could invalidate.
  boolean heldByInspection(PackageSpec spec, PackageRecord record) {
    if (new InterruptNeed(node, spec, record).question().isPresent()) {
      if (node.drain().awaitsRoom()) {
        waits.notDrained(spec);
        return true;
      }
      return heldByConfigMap(spec)
          || waits.report(
              spec, Reason.INSPECTING, "asking the package whether this node needs its interrupt");
    }
    for (JobFacts job : node.jobs()) {
      JobKey key = job.key();
      boolean own =
          key.nodeWright().equals(node.context().name())
              && (key.ref().name().equals(spec.name()) || node.context().view().spec().serial());
      if (key.inspects()
          && (own
              ? job.unfinished() || !job.deleting()
              : job.active() && key.inspection() == Inspection.RECHECK)) {
        return waits.report(
            spec,
            new BlockingJob(job).waitReason("", Reason.INSPECTING, "waiting until %s has ended"));
      }
    }
    return false;
  }

  /// Whether the drain was the first check in [#held] that made the stage wait.
  boolean onlyByDrain(PackageSpec spec, PackageRecord record) {
    return drainHeld.contains(spec.ref()) && !work.hasUnstoredResult(record.ref());
  }

  private boolean heldByDrain(PackageSpec spec, PackageRecord record) {
    if (!new InterruptNeed(node, spec, record).needsDrain() || node.drain().ready()) {
      return false;
    }
    drainHeld.add(spec.ref());
    waits.notDrained(spec);
    return true;
  }

  private boolean heldByObjects(PackageSpec spec, PackageRecord record) {
    for (JobFacts job : node.ownJobs()) {
      if (conflicts(job, spec, record)) {
        return waits.waitsForDeletion(spec, job);
      }
    }
    if (heldByConfigMap(spec)) {
      return true;
    }
    JobKey key = new JobKey(node.context().name(), spec.ref(), record.stage(), node.name());
    Refusal refusal = node.context().snapshot().refusals().get(key);
    if (refusal != null && refusal.retryAt().isAfter(node.context().now())) {
      return waits.report(spec, waits.rejected(refusal));
    }
    return new JobBackOff(node, work)
        .delay(key)
        .map(wait -> waits.report(spec, wait))
        .orElse(false);
  }

  private boolean heldByConfigMap(PackageSpec spec) {
    if (node.context().configMap(spec.ref()).isEmpty()) {
      Optional<Refusal> rejected = node.context().configMapRefusal(spec.ref());
      if (rejected.isPresent()) {
        return waits.report(spec, waits.rejected(rejected.get()));
      }
      return waits.report(spec, Reason.WAITS_FOR_CONFIG_MAP, "waiting for its ConfigMap");
    }
    return false;
  }

  private boolean conflicts(JobFacts job, PackageSpec spec, PackageRecord record) {
    return job.key().ref().name().equals(spec.name())
        && (job.unfinished() || (isOf(job, record) && earlierRun(spec, record).isEmpty()));
  }

  /// Finds a finished Job from an earlier run that has the name this stage's new Job needs. It must
  /// be deleted before the package record changes, or its result would count for the new run.
  Optional<JobFacts> earlierRun(PackageSpec spec, PackageRecord record) {
    if (record.equals(node.entries().get(spec.ref()))) {
      return Optional.empty();
    }
    for (JobFacts job : node.ownJobs()) {
      if (isOf(job, record) && !job.unfinished() && job.processed() && !job.deleting()) {
        return Optional.of(job);
      }
    }
    return Optional.empty();
  }

  private static boolean isOf(JobFacts job, PackageRecord record) {
    return job.key().ref().equals(record.ref()) && job.key().stage() == record.stage();
  }

  private boolean heldBySerial(PackageSpec spec) {
    if (!node.context().view().spec().serial()) {
      return false;
    }
    boolean otherInProgress =
        turnTaken
            || node.ownJobs().stream()
                .anyMatch(job -> job.unfinished() && !job.key().ref().equals(spec.ref()));
    return otherInProgress
        && waits.report(
            spec, Reason.WAITS_FOR_SERIAL_TURN, "serial: another package is running on this node");
  }
}
