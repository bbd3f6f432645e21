package io.nodewright.engine;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.InterruptJob;
import io.nodewright.engine.interrupt.InterruptGroup;
import io.nodewright.engine.interrupt.InterruptMembers;
import io.nodewright.engine.interrupt.InterruptResult;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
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
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Starts the merged interrupt of a node when its group is ready, the node is quiet and nothing
/// else works there (04 §9, §10; 02 §5.3), and says of everybody else at an interrupt what is
/// waited for.
final class InterruptStarts {

  private final NodeCase node;
  private final NodeWork work;
  private final ConfigGates gates;
  private final PackageVerdicts verdicts;
  private final Optional<Verdict> hold;
  private final int nodeOrder;
  private final SortedSet<PackageRef> spoken = new TreeSet<>();
  private boolean nodeClaimed;

  /// @param hold why nothing may start on this node at all; empty when things may
  /// @param nodeOrder the node's value of `SKYHOOK_NODE_ORDER`
  InterruptStarts(
      NodeCase node,
      NodeWork work,
      ConfigGates gates,
      PackageVerdicts verdicts,
      Optional<Verdict> hold,
      int nodeOrder) {
    this.node = node;
    this.work = work;
    this.gates = gates;
    this.verdicts = verdicts;
    this.hold = hold;
    this.nodeOrder = nodeOrder;
  }

  /// Starts what may start; the uninstall lane first, one interrupt at a time.
  void run() {
    if (!node.subject().mayInterrupt()) {
      return;
    }
    lane(Stage.UNINSTALL_INTERRUPT);
    lane(Stage.INTERRUPT);
  }

  private void lane(Stage lane) {
    InterruptMembers members =
        new InterruptMembers(
            node.subject().packages(),
            work.entries(),
            node.subject().changedKeys(),
            node.subject().view().deleting(),
            entry -> FailedStages.include(node, entry),
            node.ownJobs());
    switch (InterruptGroup.of(members.of(lane))) {
      case InterruptGroup.Nobody _ -> {}
      case InterruptGroup.Waits(var ready, var stragglers) ->
          say(
              ready,
              Reason.WAITS_FOR_INTERRUPT,
              "ready for its interrupt, waiting for " + PackageVerdicts.shown(stragglers),
              PackageVerdicts.unknown(),
              "");
      case InterruptGroup.Ready group -> consider(lane, group);
    }
  }

  /// Whether the node is kept for an interrupt that is ready or starts in this pass: no other stage
  /// begins (LM9).
  boolean nodeClaimed() {
    return nodeClaimed;
  }

  /// Whether what the package waits for is said already.
  boolean saidOf(PackageRef ref) {
    return spoken.contains(ref);
  }

  private void consider(Stage lane, InterruptGroup.Ready group) {
    if (hold.isPresent()) {
      Verdict why = hold.get();
      say(group.covers(), why.reason(), why.message(), why.since(), why.release());
      return;
    }
    if (group.covers().stream().anyMatch(work::wasJudged)) {
      nodeClaimed = true;
      say(
          group.covers(),
          Reason.WAITS_FOR_WRITE,
          "recording the last stage's result",
          PackageVerdicts.unknown(),
          "");
      return;
    }
    if (group.covers().stream().map(this::specOf).anyMatch(gates::opening)) {
      say(
          group.covers(),
          Reason.CONFIG_CHANGE_OPENING,
          "applying a configMap change",
          PackageVerdicts.unknown(),
          "");
      return;
    }
    if (!node.quiet().quiet()) {
      group.covers().forEach(this::sayNotQuiet);
      return;
    }
    InterruptJob job = job(lane, group);
    if (waitsForEarlier(job) || refused(job)) {
      return; // may take long: others go on
    }
    boolean another = nodeClaimed;
    nodeClaimed = true;
    if (!waitsForJobs(job) && !another) {
      start(job);
    }
  }

  private void sayNotQuiet(PackageRef ref) {
    spoken.add(ref);
    verdicts.notQuiet(specOf(ref));
  }

  /// No unfinished Job of any NodeWright, but others' suspended ones, which have no Pods (LX5).
  private boolean waitsForJobs(InterruptJob job) {
    Optional<JobFacts> atWork = node.jobsAtWork().stream().findFirst();
    if (atWork.isPresent()) {
      JobInTheWay other = new JobInTheWay(atWork.get());
      return say(
          job.covers(),
          Reason.WAITS_FOR_INTERRUPT,
          "ready for its interrupt, waiting until " + other.shown() + " has ended",
          other.since(),
          other.release());
    }
    return false;
  }

  /// The Job of an earlier interrupt goes first, so that it can never be taken for this one.
  private boolean waitsForEarlier(InterruptJob job) {
    Optional<EarlierInterrupt> found = EarlierInterrupt.before(job, node, work.entries());
    if (found.isEmpty()) {
      return false;
    }
    EarlierInterrupt earlier = found.get();
    if (earlier.mayGo()) {
      work.then(new Action.DeleteJob(earlier.job(), "it is being replaced by a new interrupt Job"));
    }
    return say(
        job.covers(), earlier.reason(), earlier.message(), earlier.since(), earlier.release());
  }

  private boolean refused(InterruptJob job) {
    Refusal refusal = node.subject().seen().refusals().get(job.key());
    return refusal != null
        && refusal.retryAt().isAfter(node.subject().now())
        && say(
            job.covers(),
            refusal.kind() == Refusal.Kind.NAME_TAKEN ? Reason.NAME_TAKEN : Reason.REFUSED,
            refusal.object() + ": " + refusal.message(),
            new Since.At(refusal.since()),
            "fix the reported error; the operator retries automatically");
  }

  private void start(InterruptJob job) {
    if (rebootedFor(job)) {
      rebootIsDone(job);
      return;
    }
    InterruptChecks.run(node, work, job.interrupt().type());
    Stage lane = job.key().stage();
    for (PackageRef ref : job.covers()) {
      boolean host = ref.equals(job.key().ref());
      boolean skips = lane == Stage.INTERRUPT && !host;
      move(ref, lane, skips ? StageState.SKIPPED : StageState.IN_PROGRESS); // LM6, LM13, LW3
    }
    work.then(new Action.CreateInterruptJob(job));
    say(
        job.covers(),
        Reason.STARTING,
        "interrupt %s for %s is starting".formatted(job.interrupt().shown(), names(job.covers())),
        PackageVerdicts.unknown(),
        "");
  }

  private InterruptJob job(Stage lane, InterruptGroup.Ready group) {
    Subject subject = node.subject();
    PackageSpec host = specOf(group.host());
    boolean reboots = group.interrupt().type() == Interrupt.Type.REBOOT;
    return new InterruptJob(
        new JobKey(subject.name(), group.host(), lane, node.name()),
        group.interrupt(),
        group.covers(),
        subject.view().uid(),
        subject.view().generation(),
        host,
        nodeOrder,
        reboots ? -1 : subject.settings().backoffLimit(),
        host.stageTimeout().or(subject.settings().stageTimeout()),
        subject.view().spec().additionalTolerations());
  }

  /// Whether the reboot that would start now is one that the node has had, and that its host has
  /// forgotten (05 §14).
  private boolean rebootedFor(InterruptJob job) {
    return job.interrupt().type() == Interrupt.Type.REBOOT
        && job.resourceId().equals(node.record().rebootedText());
  }

  /// Recorded complete without a Job, so that a host whose root is fresh after each boot does not
  /// reboot for ever (RE7).
  private void rebootIsDone(InterruptJob job) {
    for (PackageRef ref : job.covers()) {
      move(ref, job.key().stage(), StageState.IN_PROGRESS);
      work.put(InterruptResult.completed(recordOf(ref), 0));
      work.judged(ref);
    }
    String note =
        "[%s] node already rebooted for %s".formatted(node.subject().name(), job.resourceId());
    work.then(node.event(false, "Interrupt", "RebootSkipped", note));
    work.then(node.eventOnNodeWright(false, "Interrupt", "RebootSkipped", note));
    say(
        job.covers(),
        Reason.WAITS_FOR_WRITE,
        "recording a completed reboot",
        PackageVerdicts.unknown(),
        "");
  }

  private PackageRecord recordOf(PackageRef ref) {
    PackageRecord entry = work.entries().get(ref);
    if (entry == null) {
      throw new IllegalStateException("no record of " + ref + " on " + node.name());
    }
    return entry;
  }

  private void move(PackageRef ref, Stage lane, StageState state) {
    PackageRecord entry = recordOf(ref);
    PackageRecord moved =
        entry.stage() == lane
            ? entry.at(lane, state) ? entry : entry.with(state, 0)
            : entry.movedTo(lane, specOf(ref)).with(state, 0);
    if (!moved.equals(node.entries().get(ref))) {
      work.put(moved);
    }
  }

  private PackageSpec specOf(PackageRef ref) {
    PackageSpec spec = node.subject().packages().get(ref.name());
    if (spec == null) {
      throw new IllegalStateException("no package " + ref.name());
    }
    return spec;
  }

  private static String names(Collection<PackageRef> refs) {
    return refs.stream().map(PackageRef::name).collect(Collectors.joining(", "));
  }

  private boolean say(
      Collection<PackageRef> refs, Reason reason, String message, Since since, String release) {
    for (PackageRef ref : refs) {
      spoken.add(ref);
      verdicts.say(specOf(ref), reason, message, since, release);
    }
    return true;
  }
}
