package io.nodewright.engine.internal.plan.job;

import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.RejectedRequests;
import io.nodewright.engine.internal.plan.config.ConfigDelivery;
import io.nodewright.engine.internal.plan.drain.DrainWait;
import io.nodewright.engine.internal.plan.work.BlockingJob;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.internal.shared.Activity;
import io.nodewright.engine.interrupt.InterruptEvidence;
import io.nodewright.engine.interrupt.InterruptResult;
import io.nodewright.engine.lifecycle.Evidence;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.snapshot.Refusal;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Texts;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Records what each package on a node is doing or waiting for.
public final class PackageWaitReporter {

  /// The cause to report for a Job that is failing but cannot terminate.
  public static final String UNREACHABLE_CAUSE =
      "its deadline passed and its pod cannot terminate because the node is unreachable";

  static final String RECOVER_NODE = "recover the node, or delete the Node if it will not return";

  private final NodeContext node;
  private final NodePlanBuilder work;
  private final ConfigDelivery configDelivery;

  public PackageWaitReporter(
      NodeContext node, NodePlanBuilder work, ConfigDelivery configDelivery) {
    this.node = node;
    this.work = work;
    this.configDelivery = configDelivery;
  }

  public void running(PackageSpec spec, PackageRecord record, JobFacts job) {
    if (resumesLater(spec, job)) {
      return;
    }
    Evidence evidence = Evidence.of(job, node.context().now());
    Instant since = job.created();
    if (record.state() == StageState.ERRORING) {
      String cause = LastError.of(work, job, evidence);
      report(
          spec,
          Reason.RETRYING,
          evidence.stuck() && record.restarts() == 0
              ? "stage %s cannot start: %s".formatted(record.stage().word(), evidence.cause())
              : "stage %s %s and is being retried%s"
                  .formatted(
                      record.stage().word(),
                      record.restarts() == 0
                          ? "could not start"
                          : "failed %d time(s)".formatted(record.restarts()),
                      cause.isEmpty() ? "" : "; last error: " + cause),
          new Since.At(since),
          "");
    } else {
      report(
          spec,
          NotReadyWait.or(JobWaitReason.of(job, "stage " + record.stage().word()), node, job));
    }
  }

  public void timedOut(PackageSpec spec, PackageRecord record, Optional<JobFacts> failed) {
    String cause = failed.map(this::causeOf).orElse("");
    report(
        spec,
        Reason.TIMED_OUT,
        "stage %s%s failed permanently after %d attempt(s)%s"
            .formatted(
                record.stage().word(),
                failed.map(PackageWaitReporter::sharedBy).orElse(""),
                // An interrupt's record counts container restarts, which leaves out the first run.
                record.stage().isInterrupt()
                    ? record.restarts() + 1
                    : Math.max(1, record.restarts()),
                cause.isEmpty() ? "" : "; last error: " + cause),
        failed.map(job -> (Since) new Since.At(job.created())).orElse(new Since.Unknown()),
        failed.map(this::remedyFor).orElse("change the package") + withoutUninstall(spec));
  }

  private String withoutUninstall(PackageSpec spec) {
    return spec.undo() == PackageSpec.Undo.NONE
        ? ""
        : "; to roll back without this uninstall, run `kubectl nodewright node reset %s --nodewright %s --abandon-uninstall`"
            .formatted(node.name(), node.context().name());
  }

  private boolean unreachable(JobFacts job) {
    return InterruptResult.neverBack(job, node.context().now());
  }

  private String causeOf(JobFacts job) {
    if (!job.key().stage().isInterrupt()) {
      return LastError.of(work, job, Evidence.of(job, node.context().now()));
    }
    if (unreachable(job)) {
      return UNREACHABLE_CAUSE;
    }
    String reason = job.phase() instanceof JobPhase.Failed failed ? failed.reason() : "";
    return job.run().cause().isEmpty() ? reason : job.run().cause();
  }

  public void done(PackageSpec spec) {
    configDelivery
        .held(spec)
        .ifPresentOrElse(
            why ->
                report(
                    spec,
                    Reason.CONFIG_CHANGE_HELD,
                    "done; " + why.message(),
                    why.since(),
                    why.remedy()),
            () ->
                report(
                    spec,
                    Reason.COMPLETE,
                    spec.undo() == PackageSpec.Undo.REMOVE
                        ? "not installed (rolled back)"
                        : "done"));
  }

  /// Reports that the package waits for the node to be cordoned and drained.
  public void notDrained(PackageSpec spec) {
    work.report(DrainWait.of(node, spec.name()));
  }

  /// Reports the wait of a package at its interrupt stage, from the interrupt Job that includes it.
  public void atInterrupt(PackageSpec spec, PackageRecord record) {
    Optional<JobFacts> covering =
        node.ownJobs().stream()
            .filter(job -> job.key().stage() == record.stage())
            .filter(job -> job.covers().contains(record.ref()))
            .findFirst();
    if (covering.filter(JobFacts::deleting).isPresent()) {
      report(spec, untilGone(covering.get()));
    } else if (covering.isEmpty()) {
      report(spec, Reason.WAITS_FOR_INTERRUPT, "waiting for its interrupt");
    } else if (record.state() == StageState.ERRORING
        || covering.get().key().ref().equals(record.ref())) {
      interrupt(spec, record, covering.get());
    } else {
      JobFacts job = covering.get();
      report(
          spec,
          Reason.WAITS_FOR_INTERRUPT,
          "shares the interrupt of %s, Job %s".formatted(job.key().ref().shown(), job.name()),
          new Since.At(job.created()),
          "");
    }
  }

  private static String sharedBy(JobFacts job) {
    return job.covers().size() > 1
        ? " (shared by %s)"
            .formatted(Texts.some(job.covers().stream().map(PackageRef::name).toList()))
        : "";
  }

  private String remedyFor(JobFacts job) {
    if (unreachable(job)) {
      return RECOVER_NODE;
    }
    String retry = "fix the cause, then delete Job " + job.name();
    return switch (job.key().stage()) {
      case INTERRUPT -> retry + ", or change the package's version or configMap";
      case UNINSTALL_INTERRUPT -> retry;
      default -> retry + " or change the package";
    };
  }

  private void interrupt(PackageSpec spec, PackageRecord record, JobFacts job) {
    if (record.state() == StageState.ERRORING && unreachable(job)) {
      timedOut(spec, record, Optional.of(job));
      return;
    }
    if (resumesLater(spec, job)) {
      return;
    }
    String word = interruptType(job);
    if (endedByItsReboot(record, job, node.context().now())) {
      report(
          spec,
          Reason.RUNNING,
          "interrupt reboot is waiting for the host to return",
          new Since.At(job.created()),
          "");
    } else if (record.state() == StageState.ERRORING) {
      report(
          spec,
          Reason.RETRYING,
          retried(word + sharedBy(job), record, job),
          new Since.At(job.created()),
          "");
    } else {
      report(spec, NotReadyWait.or(JobWaitReason.of(job, "interrupt " + word), node, job));
    }
  }

  /// Whether the error may be just the reboot killing the Job's first attempt, which is normal.
  public static boolean endedByItsReboot(PackageRecord record, JobFacts job, Instant now) {
    return record.state() == StageState.ERRORING
        && job.run().reboots()
        && record.restarts() == 0
        && !Evidence.of(job, now).stuck();
  }

  /// The message for a failing interrupt. If the pod cannot start, it says why instead of showing
  /// the interrupt's last error, because a different container of the pod may be at fault.
  private String retried(String word, PackageRecord record, JobFacts job) {
    Evidence pod = Evidence.of(job, node.context().now());
    if (pod.stuck() && record.restarts() == 0) {
      return "interrupt %s cannot start: %s".formatted(word, pod.cause());
    }
    String cause = pod.stuck() ? pod.cause() : InterruptEvidence.of(job).cause();
    return "interrupt %s failed and was restarted %d time(s)%s"
        .formatted(word, record.restarts(), cause.isEmpty() ? "" : "; last error: " + cause);
  }

  /// Reports a Job that is suspended although the NodeWright is not paused. Returns whether it did.
  private boolean resumesLater(PackageSpec spec, JobFacts job) {
    Optional<Verdict> contested = JobSuspender.waitReason(node, work, job);
    if (contested.isPresent()) {
      report(spec, contested.get());
      return true;
    }
    if (!job.suspended() || !node.allows(Activity.RESUME)) {
      return false;
    }
    JobResumption resumption = new JobResumption(node);
    if (resumption.waitsForDrain(job)) {
      notDrained(spec);
      return true;
    }
    Optional<JobFacts> other = resumption.conflictingJob(job);
    other
        .map(BlockingJob::new)
        .map(
            by ->
                by.waitReason(
                    "", Reason.WAITS_FOR_INTERRUPT, "suspended; resumes once %s has ended"))
        .ifPresentOrElse(
            wait -> report(spec, wait),
            () ->
                report(
                    spec,
                    Reason.STARTING,
                    "resuming Job %s, which is suspended".formatted(job.name())));
    return true;
  }

  public static Verdict untilGone(JobFacts job) {
    return new BlockingJob(job)
        .waitReason("", Reason.WAITS_FOR_JOB_TO_GO, "waiting until %s is gone");
  }

  /// The wait reason for a Job that is being created. After a rejected create, the rejection
  /// remains the reason until a create succeeds.
  public Verdict starting(JobKey key, String what) {
    Refusal refusal = node.context().snapshot().refusals().get(key);
    return refusal != null
        ? rejected(refusal)
        : new Verdict(
            node.name(), "", Reason.STARTING, what + " is starting", new Since.Unknown(), "");
  }

  public Verdict rejected(Refusal refusal) {
    return RejectedRequests.waitReason(node, refusal);
  }

  public static String shown(List<PackageRef> refs) {
    return String.join(", ", refs.stream().map(PackageRef::shown).toList());
  }

  public void report(PackageSpec spec, Reason reason, String message, Since since, String remedy) {
    work.report(spec.name(), reason, message, since, remedy);
  }

  public void report(PackageSpec spec, Reason reason, String message) {
    report(spec, reason, message, new Since.Unknown(), "");
  }

  public void report(PackageSpec spec, Verdict wait) {
    report(spec, wait.reason(), wait.message(), wait.since(), wait.remedy());
  }

  public static String interruptType(JobFacts job) {
    return switch (job.run().interrupt()) {
      case Interrupt.Of(var type, var _) -> type.word();
      case Interrupt.None _ -> "interrupt";
    };
  }
}
