package io.nodewright.engine.internal.plan.interrupt;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.EventType;
import io.nodewright.engine.action.InterruptJob;
import io.nodewright.engine.internal.facts.FailedStages;
import io.nodewright.engine.internal.facts.InterruptNeed;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.plan.config.ConfigDelivery;
import io.nodewright.engine.internal.plan.drain.VolumeWait;
import io.nodewright.engine.internal.plan.job.AttemptGate;
import io.nodewright.engine.internal.plan.job.JobBackOff;
import io.nodewright.engine.internal.plan.job.NodeOrderAssigner;
import io.nodewright.engine.internal.plan.job.PackageWaitReporter;
import io.nodewright.engine.internal.plan.job.SharedPlanState;
import io.nodewright.engine.internal.plan.node.RebootReset;
import io.nodewright.engine.internal.plan.work.BlockingJob;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.internal.plan.work.StageHandover;
import io.nodewright.engine.interrupt.InterruptGroup;
import io.nodewright.engine.interrupt.InterruptMembers;
import io.nodewright.engine.interrupt.InterruptResult;
import io.nodewright.engine.interrupt.Member;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.snapshot.Refusal;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Starts one interrupt Job for all of a node's packages that need one, once they are all ready,
/// the node is drained and no other Job runs there.
public final class InterruptStarter {

  private final NodeContext node;
  private final NodePlanBuilder work;
  private final ConfigDelivery configDelivery;
  private final PackageWaitReporter waits;
  private final Optional<Verdict> hold;
  private final NodeOrderAssigner orders;
  private final AttemptGate attempts;
  private final SortedSet<String> rebootsStarting;
  private final SortedSet<PackageRef> reported = new TreeSet<>();
  private boolean nodeClaimed;

  /// @param hold why nothing may start on this node; empty if work may start
  public InterruptStarter(
      NodeContext node,
      NodePlanBuilder work,
      SharedPlanState shared,
      PackageWaitReporter waits,
      Optional<Verdict> hold) {
    this.node = node;
    this.work = work;
    this.configDelivery = shared.configDelivery();
    this.waits = waits;
    this.hold = hold;
    this.orders = shared.orders();
    this.attempts = shared.attempts();
    this.rebootsStarting = shared.rebootsStarting();
  }

  /// Starts at most one interrupt. An uninstall's interrupt takes precedence.
  public void run() {
    if (!node.context().mayInterrupt()) {
      return;
    }
    planInterrupt(Stage.UNINSTALL_INTERRUPT);
    planInterrupt(Stage.INTERRUPT);
  }

  private void planInterrupt(Stage stage) {
    InterruptMembers members =
        new InterruptMembers(
            node.packages(),
            work.entries(),
            node.changedKeys(),
            node.context().view().deleting(),
            entry -> FailedStages.hasFailed(node, entry),
            node.ownJobs());
    switch (InterruptGroup.of(members.of(stage).stream().map(this::withAnswers).toList())) {
      case InterruptGroup.Nobody _ -> {}
      case InterruptGroup.Waits(var ready, var stragglers) ->
          report(
              ready,
              Reason.WAITS_FOR_INTERRUPT,
              "ready for its interrupt, waiting for " + PackageWaitReporter.shown(stragglers));
      case InterruptGroup.Ready group -> consider(stage, group);
    }
  }

  /// A package with `when: Required` is ready only once its interrupt is known to be needed. A
  /// deferred reboot follows the stages of its repair.
  private Member withAnswers(Member member) {
    if (member.standing() == Member.Standing.BUSY) {
      return member;
    }
    InterruptNeed need = new InterruptNeed(node, specOf(member.ref()), recordOf(member.ref()));
    return !need.spec().inspection().repairDue()
            && need.question().isEmpty()
            && need.needsDrain()
            && need.owed() instanceof Interrupt.Of owed
        ? new Member(member.ref(), owed, member.standing())
        : new Member(member.ref(), member.owed(), Member.Standing.BUSY);
  }

  /// Whether the node is reserved for an interrupt that is ready or starting, so that no other
  /// stage may start.
  public boolean nodeClaimed() {
    return nodeClaimed;
  }

  /// Whether the package's wait reason has already been recorded.
  public boolean reported(PackageRef ref) {
    return reported.contains(ref);
  }

  private void consider(Stage stage, InterruptGroup.Ready group) {
    if (hold.isPresent()) {
      report(group.covers(), hold.get());
      return;
    }
    if (group.covers().stream()
        .anyMatch(ref -> StageHandover.awaitsWrite(node, work, specOf(ref), stage))) {
      nodeClaimed = true;
      report(group.covers(), Reason.WAITS_FOR_WRITE, "recording the last stage's result");
      return;
    }
    if (group.covers().stream().map(this::specOf).anyMatch(configDelivery::aboutToChange)) {
      report(group.covers(), Reason.CONFIG_CHANGE_OPENING, "applying a configMap change");
      return;
    }
    if (!node.drain().ready()) {
      group.covers().forEach(this::reportNotDrained);
      return;
    }
    InterruptJob job = job(stage, group, 0);
    if (waitsForEarlier(job) || refused(job) || backsOff(job)) {
      return; // these waits can be long, so don't reserve the node against other stages
    }
    boolean another = nodeClaimed;
    nodeClaimed = true;
    if (!waitsForJobs(job)
        && !another
        && !skipsReboot(job)
        && !waitsForVolumes(job)
        && attempts.opens(node, work, wait -> report(group.covers(), wait))) {
      orders
          .assign(node, work, job.host(), stage, wait -> report(group.covers(), wait))
          .ifPresent(order -> start(job(stage, group, order)));
    }
  }

  private void reportNotDrained(PackageRef ref) {
    reported.add(ref);
    waits.notDrained(specOf(ref));
  }

  /// Whether the interrupt must wait for an unfinished Job of any NodeWright on the node. Suspended
  /// Jobs of other NodeWrights have no pods and do not count.
  private boolean waitsForJobs(InterruptJob job) {
    Optional<JobFacts> active = node.activeJobs().stream().findFirst();
    if (active.isPresent()) {
      return report(
          job.covers(),
          new BlockingJob(active.get())
              .waitReason(
                  "",
                  Reason.WAITS_FOR_INTERRUPT,
                  "ready for its interrupt, waiting until %s has ended"));
    }
    return false;
  }

  /// Whether an [EarlierInterrupt] is in the way. If so, deletes its Job when that is safe.
  private boolean waitsForEarlier(InterruptJob job) {
    Optional<EarlierInterrupt> found = EarlierInterrupt.before(job, node, work.entries());
    if (found.isEmpty()) {
      return false;
    }
    EarlierInterrupt earlier = found.get();
    if (earlier.deletable()) {
      work.then(new Action.DeleteJob(earlier.job(), "it is being replaced by a new interrupt Job"));
    }
    return report(job.covers(), earlier.waitReason());
  }

  private boolean waitsForVolumes(InterruptJob job) {
    return job.interrupt().type() == Interrupt.Type.REBOOT
        && VolumeWait.of(node, work).map(wait -> report(job.covers(), wait)).orElse(false);
  }

  private boolean refused(InterruptJob job) {
    Refusal refusal = node.context().snapshot().refusals().get(job.key());
    return refusal != null
        && refusal.retryAt().isAfter(node.context().now())
        && report(job.covers(), waits.rejected(refusal));
  }

  private boolean backsOff(InterruptJob job) {
    return new JobBackOff(node, work)
        .delay(job.key())
        .map(wait -> report(job.covers(), wait))
        .orElse(false);
  }

  private void start(InterruptJob job) {
    new JobBackOff(node, work).stageStarts(job.key());
    work.disrupt();
    PreInterruptChecks.run(node, work, job.interrupt().type(), rebootsStarting);
    if (job.interrupt().type() == Interrupt.Type.REBOOT) {
      rebootsStarting.add(node.name());
      VolumeWait.end(node, work);
      // Record the boot ID only on the first attempt: before a retry, the node may have rebooted.
      if (!recordOf(job.key().ref()).pending().interruptId().equals(job.resourceId())) {
        work.reboot().start(node);
      }
    }
    Stage stage = job.key().stage();
    for (PackageRef ref : job.covers()) {
      move(ref, stage, job.key().initialState(ref));
      work.put(
          recordOf(ref).withPending(recordOf(ref).pending().withInterruptId(job.resourceId())));
    }
    work.then(new Action.CreateInterruptJob(job));
    report(
        job.covers(),
        waits.starting(
            job.key(),
            "interrupt %s for %s".formatted(job.interrupt().shown(), names(job.covers()))));
  }

  private InterruptJob job(Stage stage, InterruptGroup.Ready group, int nodeOrder) {
    return new InterruptJobInputs(
            node,
            stage,
            group,
            specOf(group.host()),
            group.covers().stream().map(this::recordOf).toList())
        .job(nodeOrder);
  }

  /// Completes a reboot interrupt without a Job, for packages whose version and config the host has
  /// already booted with. Returns whether there were any.
  private boolean skipsReboot(InterruptJob job) {
    List<PackageRef> rebooted =
        job.covers().stream()
            .filter(ref -> RebootReset.alreadyRebooted(node, recordOf(ref)))
            .toList();
    if (job.interrupt().type() != Interrupt.Type.REBOOT || rebooted.isEmpty()) {
      return false;
    }
    for (PackageRef ref : rebooted) {
      move(ref, job.key().stage(), StageState.IN_PROGRESS);
      work.put(InterruptResult.completed(recordOf(ref), 0));
      work.resultApplied(ref);
    }
    String note =
        "[%s] node already rebooted for %s".formatted(node.context().name(), names(rebooted));
    work.emit(EventType.REBOOT_SKIPPED, note);
    report(job.covers(), Reason.WAITS_FOR_WRITE, "recording a completed reboot");
    return true;
  }

  private PackageRecord recordOf(PackageRef ref) {
    PackageRecord entry = work.entries().get(ref);
    if (entry == null) {
      throw new IllegalStateException("no record of " + ref + " on " + node.name());
    }
    return entry;
  }

  private void move(PackageRef ref, Stage stage, StageState state) {
    PackageRecord entry = recordOf(ref);
    PackageRecord moved =
        entry.stage() == stage
            ? entry.at(stage, state) ? entry : entry.with(state, 0)
            : entry.movedTo(stage, specOf(ref)).with(state, 0);
    work.put(moved);
  }

  private PackageSpec specOf(PackageRef ref) {
    PackageSpec spec = node.packages().get(ref.name());
    if (spec == null) {
      throw new IllegalStateException("no package " + ref.name());
    }
    return spec;
  }

  private static String names(Collection<PackageRef> refs) {
    return refs.stream().map(PackageRef::name).collect(Collectors.joining(", "));
  }

  private void report(Collection<PackageRef> refs, Reason reason, String message) {
    report(refs, new Verdict(node.name(), "", reason, message, new Since.Unknown(), ""));
  }

  private boolean report(Collection<PackageRef> refs, Verdict wait) {
    reported.addAll(refs);
    refs.forEach(ref -> waits.report(specOf(ref), wait));
    return true;
  }
}
